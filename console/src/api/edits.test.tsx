import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { DirectoryForm } from "../access/DirectoryForm";
import { Policies } from "../backups/BackupSettings";
import { SetQuota } from "../folders/dialogs";
import { NetworksDialog } from "../hosts/HostForms";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { apiHost, apiVm } from "../testing/samples";
import { NotesDialog } from "../vms/Summary";
import { adaptHost } from "./adapt";

const patient = { timeout: 60_000 };
const nightly = {
  name: "nightly",
  repository: "nas",
  tag: "daily",
  start: "01:00",
  timeZone: "UTC",
  bytesPerSecond: 0,
  ...Object.fromEntries(
    "everyHours windowHours keepLast keepDaily keepWeekly keepMonthly keepYearly keepDeletedDays testEveryDays"
      .split(" ")
      .map((name) => [name, 1]),
  ),
};

it("a note is saved without the tags and the contact that were not touched", patient, async () => {
  const vm = apiVm("web", "host1", { tags: ["shop"], contact: "anna", notes: "old" });
  const writes = managerAnswers({ "PATCH /vms/id-web": vm });
  await show(<NotesDialog things={[vm]} onClose={() => undefined} />);
  type("Notes", "new");
  await press("Save");
  await waitFor(() => expect(writes).toEqual([["PATCH /vms/id-web", { notes: "new" }]]), patient);
});

it("a policy that somebody has changed meanwhile is not overwritten", patient, async () => {
  const answers = { "GET /backup-policies": { items: [nightly] } };
  const writes = managerAnswers(answers);
  await show(<Policies repositories={["nas"]} />);
  await press("Change");
  answers["GET /backup-policies"] = { items: [{ ...nightly, tag: "other" }] };
  await press("Change");
  await screen.findByText(/Somebody has changed or removed this/, {}, patient);
  expect(writes).toEqual([]);
});

it("adding a policy tells the manager to replace none", patient, async () => {
  const writes = managerAnswers({});
  const fetched = vi.spyOn(globalThis, "fetch");
  await show(<Policies repositories={["nas"]} />);
  await press("Add policy");
  type("Name", "nightly");
  await press("Add policy");
  await waitFor(() => expect(writes).toHaveLength(1), patient);
  const put = fetched.mock.calls.map(([request]) => request as Request).find(({ method }) => method === "PUT");
  expect(put?.headers.get("If-None-Match")).toBe("*");
});

it("a host's networks that somebody has changed meanwhile are not overwritten", patient, async () => {
  const networks = [{ name: "business", bridge: "vmbr0", uplinks: ["eno1"] }];
  const host = { ...apiHost("host1"), networks };
  const answers = { [`GET /hosts/${host.id}`]: host };
  const writes = managerAnswers(answers);
  await show(<NetworksDialog things={[adaptHost(host)]} onClose={() => undefined} />);
  await screen.findByDisplayValue("vmbr0", {}, patient);
  answers[`GET /hosts/${host.id}`] = {
    ...host,
    networks: [...networks, { name: "dmz", bridge: "vmbr1", uplinks: [] }],
  };
  await press("Save");
  await screen.findByText(/Somebody has changed or removed this/, {}, patient);
  expect(writes).toEqual([]);
});

it("a directory whose groups somebody has changed meanwhile is not overwritten", patient, async () => {
  const directory = { servers: ["ldaps://dc1"], authority: "", bindName: "", base: "dc=x", filter: "", roles: [] };
  const answers: Record<string, object> = { "GET /directory": directory };
  const writes = managerAnswers(answers);
  await show(<DirectoryForm />);
  const form = (await screen.findByDisplayValue("dc=x", {}, patient)).closest("form") as HTMLFormElement;
  answers["GET /directory"] = { ...directory, roles: [{ group: "cn=ops", role: "operator" }] };
  fireEvent.submit(form);
  await screen.findByText(/Somebody has changed or removed this/, {}, patient);
  expect(writes).toEqual([]);
});

it("a quota is saved without the limits that were not touched", patient, async () => {
  const writes = managerAnswers({});
  const folder = { id: "f1", path: "/Shop", quota: { vms: 5, cpuCores: 8, memoryBytes: null, diskBytes: null } };
  await show(<SetQuota things={[folder as never]} onClose={() => undefined} />);
  fireEvent.change(screen.getByDisplayValue("5"), { target: { value: "6" } });
  await press("Save");
  await waitFor(() => expect(writes).toEqual([["PATCH /folders/f1", { quota: { vms: 6 } }]]), patient);
});

it("a refusal names a field by its label in the form", patient, async () => {
  const problem = { detail: "The field windowHours is wrong. Write it like this: 6", field: "windowHours" };
  managerAnswers({ "PUT /backup-policies/nightly": Response.json(problem, { status: 422 }) });
  await show(<Policies repositories={["nas"]} />);
  await press("Add policy");
  type("Name", "nightly");
  await press("Add policy");
  const label = document.querySelector('label[for="windowHours"]')?.textContent;
  await screen.findByText(`The field “${label}” is wrong. Write it like this: 6`, {}, patient);
});
