import { useRouter } from "@tanstack/react-router";
import { Form, Input } from "antd";
import { vmInAddress } from "../common/addresses";
import { nameRules } from "../common/names";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { DisplayNameField } from "./DisplayNameField";
import { changeVm } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

export function RenameDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const router = useRouter();
  const [first] = props.things;
  return (
    <VmDialog<Vm, { displayName: string; name: string }>
      {...props}
      label={words.t("vmAction.rename")}
      initial={{ displayName: first?.displayName, name: first?.name }}
      send={async (vm, { displayName, name }, changed) => {
        // A VM without a display name shows its name, and would follow a new one.
        const keepsShown = changed.name !== undefined && vm.displayName === vm.name;
        const shown = keepsShown ? displayName : changed.displayName;
        await changeVm(vm.id, { displayName: shown?.trim(), name: changed.name });
        if (name !== vm.name && router.state.location.pathname === `/vms/${vm.name}`)
          await router.navigate({
            to: "/vms/$vmName",
            params: { vmName: vmInAddress({ id: vm.id, name }) },
            search: true,
            replace: true,
          });
      }}
    >
      <DisplayNameField />
      <Form.Item
        name="name"
        label={words.t("vmPage.identifier")}
        extra={words.t("vmPage.identifierHint")}
        rules={nameRules}
      >
        <Input />
      </Form.Item>
    </VmDialog>
  );
}
