import { screen, waitFor } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { Policies } from "../backups/BackupSettings";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { apiVm } from "../testing/samples";
import { NotesDialog } from "../vms/Summary";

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
