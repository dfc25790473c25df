import { Button, Checkbox, Form, Popconfirm, Select, Space, Table, Tag } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { NetworkLink } from "../common/links";
import { Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { IfSeen } from "./IfSeen";
import { useSupplies } from "./useSupplies";
import { useWork, type VmDetail } from "./useVmDetail";
import { VmDialog } from "./VmDialog";

type Nic = Schemas["Nic"];

/** The network adapters of a VM. */
export function Cards({ vm, may }: { vm: VmDetail; may: boolean }) {
  const words = useWords();
  const { does, isBusy } = useWork(vm);
  const [open, setOpen] = useState<"add" | Nic>();
  const networks = useSupplies(vm.folder?.id, vm.cluster.id).networksOf(vm.cluster.id);
  const remove = (mac: string) =>
    does(words.t("vmHardware.removed", { device: mac }), async () =>
      unwrap("nic", await client.DELETE("/vms/{vm}/nics/{mac}", { params: { path: { vm: vm.id, mac } } })),
    );
  const change = async (mac: string, body: { network?: string; connected?: boolean }) =>
    unwrap("nic", await client.PATCH("/vms/{vm}/nics/{mac}", { params: { path: { vm: vm.id, mac } }, body }));
  const link = (mac: string, connected: boolean) =>
    does(words.t(connected ? "devices.connectedDone" : "devices.disconnectedDone", { mac }), () =>
      change(mac, { connected }),
    );
  const buttons = (nic: Nic, mac = nic.mac ?? "") => (
    <Space>
      <Button size="small" onClick={() => setOpen(nic)}>
        {words.t("devices.edit")}
      </Button>
      {nic.connected === false ? (
        <Button size="small" disabled={isBusy} onClick={() => link(mac, true)}>
          {words.t("devices.connect")}
        </Button>
      ) : (
        <Popconfirm
          title={words.t("devices.disconnectAsk", { mac })}
          description={words.t("devices.disconnectMeans")}
          okText={words.t("devices.disconnect")}
          onConfirm={() => link(mac, false)}
        >
          <Button size="small" disabled={isBusy}>
            {words.t("devices.disconnect")}
          </Button>
        </Popconfirm>
      )}
      <Popconfirm
        title={words.t("vmHardware.removeAsk", { device: mac })}
        description={words.t("vmHardware.removeCardMeans")}
        okText={words.t("vmHardware.remove")}
        okButtonProps={{ danger: true }}
        onConfirm={() => remove(mac)}
      >
        <Button size="small" disabled={isBusy}>
          {words.t("vmHardware.remove")}
        </Button>
      </Popconfirm>
    </Space>
  );
  const add = (
    <Button size="small" onClick={() => setOpen("add")}>
      {words.t("vmHardware.addCard")}
    </Button>
  );
  return (
    <Panel title={words.t("vmHardware.cards")} extra={may ? add : null}>
      <Table<Nic>
        rowKey="mac"
        size="small"
        pagination={false}
        dataSource={vm.nics}
        locale={{ emptyText: words.t("table.empty") }}
        columns={[
          {
            title: words.t("vmHardware.mac"),
            key: "mac",
            render: (_, nic) => (
              <>
                <span>{nic.mac}</span>
                <span className="cell-note">{[nic.address, nic.model].filter(Boolean).join(", ")}</span>
              </>
            ),
          },
          {
            title: words.t("newVm.network"),
            key: "network",
            render: (_, nic) => (
              <IfSeen cluster={vm.cluster.name} name={nic.network}>
                <NetworkLink name={nic.network} cluster={vm.cluster.name} />
              </IfSeen>
            ),
          },
          {
            title: words.t("devices.link"),
            key: "link",
            render: (_, { connected }) =>
              connected === false ? <Tag>{words.t("devices.disconnected")}</Tag> : words.t("devices.connected"),
          },
          { key: "buttons", align: "right", hidden: !may, render: (_, nic) => buttons(nic) },
        ]}
      />
      {open ? (
        <VmDialog<VmDetail, { network: string; connected: boolean }>
          things={[vm]}
          label={open === "add" ? words.t("vmHardware.addCard") : words.t("devices.editAdapter", { mac: open.mac })}
          okText={words.t(open === "add" ? "vmHardware.addCard" : "vmCard.save")}
          initial={
            open === "add"
              ? { network: networks[0], connected: true }
              : { network: open.network, connected: open.connected !== false }
          }
          send={async (_, body, changed) =>
            open === "add"
              ? unwrap("nic", await client.POST("/vms/{vm}/nics", { params: { path: { vm: vm.id } }, body }))
              : change(open.mac ?? "", changed)
          }
          onClose={() => setOpen(undefined)}
        >
          {open === "add" ? null : <p>{words.t("devices.editMeans")}</p>}
          <Form.Item name="network" label={words.t("newVm.network")} rules={[{ required: true }]}>
            <Select showSearch options={networks.map((value) => ({ value }))} />
          </Form.Item>
          <Form.Item name="connected" valuePropName="checked">
            <Checkbox>{words.t("devices.connected")}</Checkbox>
          </Form.Item>
        </VmDialog>
      ) : null}
    </Panel>
  );
}
