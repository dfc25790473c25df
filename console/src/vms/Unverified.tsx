import { Alert, Button, Popconfirm } from "antd";
import { Allowed } from "../access/Allowed";
import { placeOf } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { useWork } from "./useVmDetail";

type Vm = Pick<Schemas["Vm"], "id" | "name" | "displayName" | "cluster" | "tags" | "folder" | "unverified">;

/** Why a VM does not start after a restore of the manager, and the way to overrule that. */
export function Unverified({ vm }: { vm: Vm }) {
  const words = useWords();
  const formats = useFormats();
  const { does } = useWork(vm);
  if (!vm.unverified) return null;
  const accept = async () =>
    unwrap("accept", await client.POST("/vms/{vm}/actions/accept", { params: { path: { vm: vm.id } } }));
  return (
    <Alert
      type="warning"
      showIcon
      title={formats.text(vm.unverified.text)}
      action={
        <Allowed to="operator" on={placeOf(vm)}>
          <Popconfirm
            title={words.t("vmCard.acceptAsk", { name: vm.displayName || vm.name })}
            onConfirm={() => does(words.t("vmCard.accept"), accept)}
          >
            <Button size="small">{words.t("vmCard.accept")}</Button>
          </Popconfirm>
        </Allowed>
      }
    />
  );
}
