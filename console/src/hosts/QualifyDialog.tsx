import { useNavigate } from "@tanstack/react-router";
import { Checkbox, Form } from "antd";
import { client, succeed } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import type { Host } from "../model/types";

interface Resets {
  watchdog: boolean;
  powerOff: boolean;
}

/** Each reset is a question of its own, and the answer is no until the person says otherwise. */
export function QualifyDialog({ things, onClose }: { things: readonly Host[]; onClose: () => void }) {
  const words = useWords();
  const navigate = useNavigate();
  const { id, name, watchdog, bmc } = things[0] as Host;
  const [form] = Form.useForm<Resets>();
  const resets = Form.useWatch((typed) => typed.watchdog || typed.powerOff, form);
  const label = words.t("qualify.action");
  const save = async (body: Resets) => {
    succeed("host", await client.POST("/hosts/{host}/qualify", { params: { path: { host: id } }, body }));
    void navigate({ to: "/hosts/$hostName", params: { hostName: name }, search: { tab: "measurements" } });
    return words.t("actions.begun", { label, name });
  };
  const question = (key: keyof Resets, lack: string | false) => (
    <Form.Item name={key} valuePropName="checked" extra={words.t(lack || `qualify.${key}Help`)}>
      <Checkbox disabled={!!lack}>{words.t(`qualify.${key}`, { name })}</Checkbox>
    </Form.Item>
  );
  return (
    <FormDialog
      form={form}
      title={words.t("hostDrain.title", { action: label, names: name })}
      okText={words.t(resets ? "qualify.measureAndReset" : "qualify.measure")}
      isDanger={resets}
      initial={{ watchdog: false, powerOff: false }}
      save={save}
      onClose={onClose}
    >
      <p>{words.t("qualify.help")}</p>
      {question("watchdog", watchdog.word === "none" && "qualify.noWatchdog")}
      {question("powerOff", bmc.word === "none" && "qualify.noBmc")}
    </FormDialog>
  );
}
