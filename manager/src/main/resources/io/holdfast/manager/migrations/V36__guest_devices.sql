-- The hardware of a VM, and that of its next start, gets a disk bus and a model of network card. Each VM keeps its own.
-- `bootOrder` is a field of the hardware only; in notes its quotation marks are written otherwise.
update vms set content = replace(content, '"bootOrder":[',
  '"devices":{"diskBus":"VIRTIO_BLK","nicModel":"VIRTIO","windows":false,"drivers":null},"bootOrder":[')
  where content not like '%"devices":{%';
