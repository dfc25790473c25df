/** Texts about suspended VMs, and snapshots with memory. */
export const suspendEn = {
  suspended: "Suspended",
  notice: "Its memory is saved. Its disks and hardware can't change until it is resumed, or the memory is discarded.",
  suspend: "Suspend",
  suspendAsk: "Suspend {{name}}?",
  suspendMeans:
    "The guest stops while its memory is saved on the datastore. Then its host is free. Resume lets it go on.",
  resume: "Resume",
  discardMemory: "Discard saved memory",
  discardMemoryAsk: "Discard the saved memory of {{name}}?",
  discardMemoryMeans:
    "The guest then boots as after a power cut. Unsaved data is lost, and file systems may need repair.",
  include: "Include memory",
  includeMeans: "A revert then gives the running guest of this instant. The guest is paused while its memory is saved.",
  pause:
    "With all memory in use on a typical NFS server, the guest is paused for about {{save}} minutes. Loading that memory later takes about {{load}} minutes.",
  fixed:
    "While it is suspended, its hardware cannot change and no snapshot can be reverted to. Resume it, or discard its saved memory.",
  includeOff: "Only a running VM has memory to save.",
  tag: "With memory",
  revertMeans: "The memory and the settings go back too, and the guest goes on from that instant.",
};

export const suspendZh: typeof suspendEn = {
  suspended: "已挂起",
  notice: "其内存已保存。在继续运行或丢弃该内存之前，不能更改其磁盘和硬件。",
  suspend: "挂起",
  suspendAsk: "挂起 {{name}}？",
  suspendMeans: "客户机将停止运行，其内存保存到数据存储，随后释放主机资源。选择“继续运行”即可让它接着运行。",
  resume: "继续运行",
  discardMemory: "丢弃已保存的内存",
  discardMemoryAsk: "丢弃 {{name}} 已保存的内存？",
  discardMemoryMeans: "客户机下次将像断电后一样启动。未保存的数据会丢失，文件系统可能需要修复。",
  include: "包含内存",
  includeMeans: "还原后客户机将从此刻继续运行。保存内存期间客户机会暂停。",
  pause: "若内存已全部使用且存储为一般的 NFS 服务器，客户机将暂停约 {{save}} 分钟；之后载入该内存约需 {{load}} 分钟。",
  fixed: "挂起期间无法更改硬件，也无法还原到快照。请先恢复运行，或丢弃已保存的内存。",
  includeOff: "只有运行中的虚拟机才有可保存的内存。",
  tag: "含内存",
  revertMeans: "内存和配置也会一并还原，客户机将从那一刻继续运行。",
};
