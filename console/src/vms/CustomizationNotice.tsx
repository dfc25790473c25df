import { useQuery } from "@tanstack/react-query";
import { Alert, Button, Popconfirm } from "antd";
import { Allowed } from "../access/Allowed";
import { placeOf } from "../access/identity";
import { client, succeed, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { useWork, type VmDetail } from "./useVmDetail";

const looks = { waiting: "info", late: "warning", failed: "warning", done: "success" } as const;

/** How the customization of a new VM's guest stands. */
export function CustomizationNotice({ vm }: { vm: VmDetail }) {
  const words = useWords();
  const formats = useFormats();
  const { does } = useWork(vm);
  const params = { path: { vm: vm.id } };
  const { data, refetch } = useQuery({
    queryKey: ["customization", vm.id],
    queryFn: async () => unwrap("customization", await client.GET("/vms/{vm}/customization", { params })),
    refetchInterval: ({ state }) => (state.data?.state === "waiting" || state.data?.state === "late" ? 3000 : false),
  });
  if (!data?.text || data.state === "none") return null;
  const dismiss = async () => {
    succeed("customization", await client.DELETE("/vms/{vm}/customization", { params }));
    await refetch();
  };
  const button = (
    <Allowed to="operator" on={placeOf(vm, "folder")}>
      <Popconfirm
        title={words.t("customization.dismissAsk")}
        onConfirm={() => does(words.t("customization.dismiss"), dismiss)}
      >
        <Button size="small">{words.t("customization.dismiss")}</Button>
      </Popconfirm>
    </Allowed>
  );
  return (
    <Alert
      type={looks[data.state]}
      showIcon
      title={words.t("customization.title")}
      description={formats.text(data.text.text)}
      action={data.state === "done" ? null : button}
    />
  );
}
