import { Checkbox, Form } from "antd";
import { nameOf } from "../actions";
import { client, unwrap } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import type { Volume } from "./volumes";

/** Begins to delete snapshots that a deleted virtual machine has left in a volume. */
export function DeleteLeftovers({ things, onClose }: { things: readonly Volume[]; onClose: () => void }) {
  const words = useWords();
  const volume = things[0] as Volume;
  const save = async (body: { snapshots: string[] }) => {
    const asked = { params: { path: { volume: volume.id } }, body };
    unwrap("volume", await client.POST("/volumes/{volume}/actions/delete-snapshots", asked));
    return undefined;
  };
  return (
    <FormDialog
      title={words.t("volumeAction.leftoversAsk", { name: nameOf(volume) })}
      okText={words.t("volume.delete")}
      save={save}
      onClose={onClose}
    >
      <p>{words.t("volumeAction.leftoversEffect")}</p>
      <Form.Item name="snapshots" label={words.t("volumeAction.snapshots")} rules={[{ required: true }]}>
        <Checkbox.Group options={[...new Set(volume.leftoverSnapshots)]} />
      </Form.Item>
    </FormDialog>
  );
}
