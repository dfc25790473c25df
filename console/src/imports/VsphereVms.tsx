import { useMutation } from "@tanstack/react-query";
import { Alert, Checkbox, Flex, Modal, Select } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { DeviceFields, type Devices } from "./DeviceFields";
import { Forecast } from "./Forecast";
import type { Login } from "./LoginFields";
import { type Target, TargetForm } from "./TargetForm";

type Order = Target & Devices & { vm: string; startAtOnce: boolean };

/** Begins the import of one VM of vSphere. */
export function VsphereVms({ login, vms }: { login: Login; vms: Schemas["VsphereVm"][] }) {
  const { t } = useWords();
  const [startAtOnce, setStartAtOnce] = useState(false);
  const [asked, setAsked] = useState<Order>();
  const chosen = useMutation({
    mutationFn: async (which: { vm: string; startAtOnce: boolean }) =>
      unwrap("vm", await client.POST("/vsphere/vms/preview", { body: { ...login, ...which, estimate: true } }))
        .items[0],
  });
  const begin = useMutation({
    mutationFn: async (order: Order) =>
      unwrap("import", await client.POST("/imports", { body: { ...login, ...order } })),
    onSuccess: () => chosen.reset(),
    onSettled: () => setAsked(undefined),
  });
  const choose = (vm: string | undefined, atOnce: boolean) => {
    setStartAtOnce(atOnce);
    begin.reset();
    if (vms.some(({ id, off }) => id === vm && (off || atOnce)) && vm) chosen.mutate({ vm, startAtOnce: atOnce });
    else chosen.reset();
  };
  const source = chosen.data;
  const error = chosen.error ?? begin.error;
  const prompt = t(startAtOnce ? "imports.anySource" : "imports.source");
  return (
    <Flex vertical gap="middle">
      <div style={{ maxWidth: 480 }}>
        <Checkbox
          checked={startAtOnce}
          disabled={begin.isPending}
          onChange={({ target }) => choose(chosen.variables?.vm, target.checked)}
        >
          {t("imports.atOnce")}
        </Checkbox>
        <p className="muted">{t("imports.atOnceHint")}</p>
      </div>
      <Select
        showSearch={{ optionFilterProp: "label" }}
        style={{ maxWidth: 480 }}
        aria-label={prompt}
        placeholder={prompt}
        loading={chosen.isPending}
        disabled={begin.isPending}
        value={chosen.variables?.vm}
        options={vms.map((vm) => ({ value: vm.id, label: vm.name, disabled: !vm.off && !startAtOnce }))}
        onChange={(vm) => choose(vm, startAtOnce)}
      />
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {source ? <Forecast source={source} /> : null}
      {source ? (
        <TargetForm<Devices>
          key={`${source.id} ${startAtOnce}`}
          source={source}
          offersDrivers={!startAtOnce}
          needsDirectory={startAtOnce}
          isBusy={begin.isPending}
          onImport={(target) => (startAtOnce ? setAsked : begin.mutate)({ ...target, vm: source.id, startAtOnce })}
        >
          <div className="form-row">
            <DeviceFields />
          </div>
        </TargetForm>
      ) : null}
      {asked && source ? (
        <Modal
          open
          width={480}
          title={t("imports.atOnceAsk", { name: source.name })}
          okText={t("imports.atOnce")}
          okButtonProps={{ danger: true }}
          cancelButtonProps={{ disabled: begin.isPending }}
          confirmLoading={begin.isPending}
          onOk={() => begin.mutate(asked)}
          onCancel={() => setAsked(undefined)}
        >
          {t("imports.atOnceMeans")}
        </Modal>
      ) : null}
    </Flex>
  );
}
