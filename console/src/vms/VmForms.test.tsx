import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { currentIdentity, type Identity, identityIs } from "../access/identity";
import { adaptVm } from "../api/adapt";
import type { Schemas } from "../api/client";
import { store } from "../api/store";
import { notices } from "../app/notices";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { apiSnapshot, apiVm, reference } from "../testing/samples";
import { DeleteDialog } from "./DeleteDialog";
import { HardwareTab } from "./HardwareTab";
import { NewVm } from "./NewVm";
import { NotesDialog, Summary } from "./Summary";

afterEach(() => {
  store.reset();
  notices.write([]);
});

const gib = 1024 ** 3;
const disk = (id: string, readOnly = false): Schemas["Disk"] => ({
  id,
  datastore: reference("d1", "nfs"),
  volume: `web-${id}`,
  sizeBytes: gib,
  readOnly,
  format: "qcow2",
});
const hardwareOf = (vm: Schemas["Vm"]) => <HardwareTab vm={adaptVm(vm)} detail={vm} />;

it("a new VM takes several disks", async () => {
  const stores = [{ id: "d1", name: "nfs", cluster: reference("c1", "lab"), sharedPath: { path: "/srv" } }];
  const writes = managerAnswers({ "GET /datastores": { items: stores }, "POST /vms": apiVm("web", null) });
  act(() => store.apply({ id: "1", kind: "snapshot", data: apiSnapshot() }));
  await show(<NewVm />);
  fireEvent.click(screen.getByTestId("new-vm"));
  await press("Add disk");
  type("Name", "web");
  fireEvent.change(await screen.findByLabelText("Disk 2 (GiB)"), { target: { value: "0,5" } });
  fireEvent.submit(document.querySelector("form") as HTMLFormElement);
  await waitFor(() => expect(writes).toHaveLength(2));
  expect(writes[0]?.[1]).toMatchObject({ disks: [{ sizeBytes: 20 * gib }, { datastore: "d1", sizeBytes: gib / 2 }] });
});

it("a Chinese comma separates tags", async () => {
  const vm = apiVm("web", "host1");
  const writes = managerAnswers({ "PATCH /vms/id-web": vm });
  await show(<NotesDialog things={[vm]} onClose={() => undefined} />);
  type("Tags", "财务，生产，");
  await press("Save");
  await waitFor(() => expect(writes).toHaveLength(1));
  expect(writes[0]?.[1]).toMatchObject({ addTags: ["财务", "生产"] });
});

it("a deletion names the seed that goes, and the former disk that stays", async () => {
  const vm = apiVm("web", null, { disks: [disk("disk0"), disk("seed", true), disk("quorum")] });
  const disks = [{ id: "disk0", volume: "web-disk0" }, { id: "seed", volume: "web-seed" }, { id: "quorum" }];
  managerAnswers({ "GET /vms/id-web": vm, "GET /vms/id-web/deletion": { disks, detached: ["web-disk1"] } });
  await show(<DeleteDialog things={[adaptVm(vm)]} onClose={() => undefined} />);
  expect((await screen.findByText("web-seed")).closest("tr")?.textContent).toContain("Deleted for good");
  expect(screen.getByText("web quorum").closest("tr")?.textContent).toContain("Stays");
  expect(screen.getByText(/attached to no VM, and stay: web-disk1/)).toBeTruthy();
});

it.each([
  [false, true],
  [true, false],
])("a VM that is suspended (%s) offers to save its hardware: %s", async (suspended, isOffered) => {
  managerAnswers({});
  await show(hardwareOf(apiVm("web", null, { state: "stopped", suspended })));
  expect(screen.queryByText("Save") !== null).toBe(isOffered);
});

it.each([
  ["operator@lab", true],
  ["operator@lab:/Shop", false],
])("%s is offered to remove a disk: %s", async (role, isOffered) => {
  managerAnswers({});
  identityIs({ ...(currentIdentity() as Identity), roles: [role] });
  await show(
    hardwareOf(apiVm("web", "host1", { folder: { id: "f1", name: "Shop", path: "/Shop" }, disks: [disk("disk0")] })),
  );
  expect(screen.getByText("Grow")).toBeTruthy();
  expect(screen.queryByText("Remove") !== null).toBe(isOffered);
});

it("a VM runs since the start of its guest, also if the manager has seen it only later", async () => {
  managerAnswers({});
  identityIs({ ...(currentIdentity() as Identity), roles: ["viewer"] });
  const seen = apiVm("web", "host1", { since: "2026-06-15T12:00:00Z" });
  await show(<Summary vm={adaptVm(seen)} detail={{ ...seen, since: "2024-06-15T12:00:00Z" }} />);
  expect(screen.getByText(/^since /).textContent).toContain("2024");
});
