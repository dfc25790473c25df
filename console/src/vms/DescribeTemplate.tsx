import { Checkbox, Form, Input, Select } from "antd";
import { nameOf } from "../actions";
import type { Schemas } from "../api/client";
import { FormDialog } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { changeVolume } from "../storage/volumeActions";
import type { Volume } from "../storage/volumes";
import type { DialogProps } from "./VmDialog";

export function DescribeTemplate({ things: [image], onClose }: DialogProps<Volume>) {
  const words = useWords();
  if (!image?.template) return null;
  const { version, notes, tags, deprecated } = image.template;
  return (
    <FormDialog<Schemas["VolumeChange"]>
      title={words.t("vmPage.of", { what: words.t("templates.describe"), name: nameOf(image) })}
      initial={{ version, notes, tags, deprecated }}
      save={async (_, changed) => words.t("thing.saved", { name: nameOf(await changeVolume(image, changed)) })}
      onClose={onClose}
    >
      <Form.Item name="version" label={words.t("templates.version")}>
        <Input maxLength={64} />
      </Form.Item>
      <Form.Item name="notes" label={words.t("vmCard.notes")}>
        <Input.TextArea rows={4} maxLength={4000} />
      </Form.Item>
      <Form.Item name="tags" label={words.t("vmCard.tags")} extra={words.t("templates.tagsMean")}>
        <Select mode="tags" open={false} tokenSeparators={[",", "，", " "]} />
      </Form.Item>
      <Form.Item name="deprecated" valuePropName="checked" extra={words.t("templates.deprecatedMeans")}>
        <Checkbox>{words.t("templates.deprecated")}</Checkbox>
      </Form.Item>
    </FormDialog>
  );
}
