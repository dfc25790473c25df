import { useQuery } from "@tanstack/react-query";
import { Form, Select } from "antd";
import { nameOf, useOutcome } from "../actions";
import { FormDialog, required } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { byPosition } from "../lists/pages";
import type { Vm } from "../model/types";
import { inTurn } from "../storage/SnapshotsPage";
import { type ListedSnapshot, loadSnapshots } from "../storage/snapshots";
import type { DialogProps } from "./VmDialog";

/** Returns the snapshots of these VMs by their names. */
async function loadByName(vms: readonly Vm[]) {
  const ids = new Set(vms.map(({ id }) => id));
  const vm = vms.length === 1 ? vms[0]?.id : undefined;
  const found = new Map<string, ListedSnapshot[]>();
  for await (const page of byPosition(async (part) => (await loadSnapshots({ vm, ...part })).items)()) {
    for (const each of page.filter((listed) => ids.has(listed.vm.id))) {
      const name = nameOf(each.snapshot);
      if (!found.get(name)?.push(each)) found.set(name, [each]);
    }
  }
  return found;
}

/** Deletes the snapshots of one name from a selection, such as those that were taken before a patch. */
export function DeleteSnapshotsDialog({ things, onClose }: DialogProps<Vm>) {
  const words = useWords();
  const outcome = useOutcome();
  const label = words.t("list.deleteNamedSnapshots");
  const known = useQuery({
    queryKey: ["snapshots-by-name", things.map(({ id }) => id)],
    queryFn: () => loadByName(things),
    gcTime: 0,
  });
  const options = [...(known.data ?? [])].map(([value, { length }]) => ({
    value,
    label: words.t("list.snapshotOnVms", { name: value, number: length }),
  }));
  const save = async ({ name }: { name: string }) => {
    const holders = (known.data?.get(name) ?? []).map(({ vm, snapshot }) => ({ ...vm, snapshot: snapshot.id }));
    await outcome.each(label, holders, ({ id, snapshot }) => inTurn(id, snapshot));
    return undefined;
  };
  return (
    <FormDialog title={label} okText={label} isDanger loading={known} save={save} onClose={onClose}>
      <p>{words.t("list.deleteSnapshotsMeans")}</p>
      <Form.Item name="name" label={words.t("table.name")} rules={required}>
        <Select showSearch options={options} notFoundContent={words.t("list.noSnapshots")} />
      </Form.Item>
    </FormDialog>
  );
}
