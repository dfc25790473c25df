import { Form, type FormRule, Select } from "antd";
import { required } from "../common/FormDialog";
import { useWords } from "../common/Words";
import type { Vm } from "../model/types";
import { priorities } from "./priorities";
import { changeVm } from "./useVmDetail";
import { type DialogProps, VmDialog } from "./VmDialog";

interface Tags {
  addTags: string[];
  removeTags: string[];
}

export function TagsDialog(props: DialogProps<Vm>) {
  const words = useWords();
  const present = [...new Set(props.things.flatMap(({ tags = [] }) => tags))].toSorted();
  const oneIsNeeded: FormRule = ({ getFieldValue }) => ({
    required: getFieldValue("removeTags").length === 0,
    message: words.t("list.tagsNeeded"),
  });
  return (
    <VmDialog<Vm, Tags>
      {...props}
      label={words.t("list.editTags")}
      okText={words.t("vmCard.save")}
      initial={{ addTags: [], removeTags: [] }}
      send={(vm, { addTags, removeTags }) =>
        changeVm(vm.id, { ...(addTags.length ? { addTags } : {}), ...(removeTags.length ? { removeTags } : {}) })
      }
    >
      <Form.Item name="addTags" label={words.t("list.addTags")} dependencies={["removeTags"]} rules={[oneIsNeeded]}>
        <Select mode="tags" open={false} tokenSeparators={[",", "，", " "]} />
      </Form.Item>
      <Form.Item name="removeTags" label={words.t("list.removeTags")} extra={words.t("list.tagsMean")}>
        <Select mode="multiple" disabled={present.length === 0} options={present.map((value) => ({ value }))} />
      </Form.Item>
    </VmDialog>
  );
}

export function PriorityDialog(props: DialogProps<Vm>) {
  const words = useWords();
  return (
    <VmDialog<Vm, { priority: (typeof priorities)[number] }>
      {...props}
      label={words.t("list.setPriority")}
      okText={words.t("vmCard.save")}
      send={(vm, values) => changeVm(vm.id, values)}
    >
      <Form.Item name="priority" label={words.t("vmHa.priority")} rules={required}>
        <Select options={priorities.map((value) => ({ value, label: words.t(`vmHa.priorities.${value}`) }))} />
      </Form.Item>
    </VmDialog>
  );
}
