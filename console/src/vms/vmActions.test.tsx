import { fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { identityIs } from "../access/identity";
import { ActionBar, ActionMenu } from "../actions";
import { adaptVm } from "../api/adapt";
import type { Schemas } from "../api/client";
import { managerAnswers, press } from "../testing/manager";
import { show } from "../testing/render";
import { apiVm } from "../testing/samples";
import "../actions/OpenedMenu";
import "../actions/Question";
import { DeleteSnapshotsDialog } from "./DeleteSnapshotsDialog";
import { ExportDialog } from "./ExportDialog";
import { MoveDialog } from "./MoveDialog";
import { Notices } from "./Notices";
import { RestartDialog } from "./RestartDialog";
import { SnapshotDialog } from "./SnapshotDialog";
import { vmActions } from "./vmActions";

const web1 = adaptVm(apiVm("web1", "host1"));
const asButtons = vmActions.map((action) => ({ ...action, isPrimary: () => true }));
const signIn = (role: string) => identityIs({ name: "li", roles: [role] } as Schemas["Session"]);

afterEach(() => vi.unstubAllGlobals());

it.each([
  ["Shut down", /never cut/, { force: false, kill: false }],
  ["Power off", /Unsaved data is lost/, { force: true }],
])("%s names its consequences first, and says whether to kill", async (button, consequence, body) => {
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/actions/stop")) sent.push(await request.json());
    return Response.json({});
  });
  signIn("operator");
  await show(<ActionBar actions={asButtons} things={[web1]} />);
  fireEvent.click(screen.getByText(button));
  await screen.findByText(consequence);
  expect(sent).toEqual([]);
  fireEvent.click(screen.getAllByText(button).at(-1) as HTMLElement);
  await waitFor(() => expect(sent).toEqual([body]));
});

it("a selection shuts down in the reverse of its start order, as one sequence", async () => {
  const db = adaptVm(apiVm("db", "host1"));
  const items = [db, web1].map(({ id }, step) => ({ id, step }));
  const writes = managerAnswers({ "GET /start-order": { items } });
  signIn("operator");
  await show(<ActionBar actions={asButtons} things={[db, web1]} />);
  fireEvent.click(screen.getByText("Shut down"));
  await screen.findByText(/reverse of their start order/);
  await press("Shut down");
  await waitFor(() =>
    expect(writes.map(([call]) => call)).toEqual([web1, db].map(({ id }) => `POST /vms/${id}/actions/stop`)),
  );
  expect(writes[0]?.[1]).toEqual({ force: false, kill: false, sequence: expect.any(String) });
  expect(writes[1]?.[1]).toEqual(writes[0]?.[1]);
});

it("one dialog deletes the snapshots of one name, and only those of the selection", async () => {
  const db = adaptVm(apiVm("db", "host1"));
  const listed = (vm: string, name: string) => ({ vm: { id: vm, name: vm }, snapshot: { id: `${vm}-${name}`, name } });
  const items = [listed(db.id, "patch"), listed(db.id, "keep"), listed(web1.id, "patch"), listed("other", "patch")];
  const writes = managerAnswers({ "GET /snapshots": { items } });
  await show(<DeleteSnapshotsDialog things={[db, web1]} onClose={() => {}} />);
  fireEvent.mouseDown(await screen.findByRole("combobox"));
  fireEvent.click(await screen.findByText("patch (virtual machines: 2)"));
  fireEvent.submit(document.querySelector("form") as HTMLFormElement);
  await waitFor(() =>
    expect(writes.map(([call]) => call)).toEqual([db, web1].map(({ id }) => `DELETE /vms/${id}/snapshots/${id}-patch`)),
  );
});

it("a restart cuts the power only when the person ticks that", async () => {
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/actions/restart")) sent.push(await request.json());
    return Response.json({});
  });
  signIn("operator");
  await show(<RestartDialog things={[web1]} onClose={() => {}} />);
  expect((await screen.findByRole<HTMLInputElement>("checkbox")).checked).toBe(false);
  fireEvent.click(screen.getByRole("checkbox"));
  fireEvent.submit(document.querySelector("form") as HTMLFormElement);
  await waitFor(() => expect(sent).toEqual([{ kill: true }]));
});

it("a role on a tag offers power, screen and snapshots, and nothing else", async () => {
  signIn(`operator@${web1.clusterName}/shop`);
  await show(<ActionBar actions={asButtons} things={[{ ...web1, tags: ["shop"] }]} />);
  const offered = [...document.querySelectorAll("[data-action]")].map((one) => one.getAttribute("data-action"));
  expect(offered).toEqual([
    "start",
    "restart",
    "shutDown",
    "powerOff",
    "reset",
    "suspend",
    "fence",
    "screen",
    "serial",
    "snapshot",
    "deleteSnapshots",
  ]);
});

it("only a VM that is off is exported, by a download of the browser", async () => {
  signIn("operator");
  const { unmount } = await show(<ActionBar actions={asButtons} things={[web1]} />);
  expect(screen.getByText("Export as OVA").closest("button")?.disabled).toBe(true);
  unmount();
  await show(<ActionBar actions={asButtons} things={[{ ...web1, state: "stopped" }]} />);
  fireEvent.click(screen.getByText("Export as OVA"));
  const link = (await screen.findByText("Download")).closest("a");
  expect([link?.getAttribute("href"), link?.hasAttribute("download")]).toEqual([
    `/api/v1/vms/${web1.id}/ova/content`,
    true,
  ]);
});

it.each([
  ["shop", ["moveToFolder"]],
  ["", ["moveToFolder", "delete"]],
])("a replica of the plan '%s' offers only %s", async (recoveryPlan, keys) => {
  signIn("administrator");
  const replica = adaptVm({ ...apiVm("web1", "host1"), state: "stopped", replica: true, recoveryPlan });
  await show(<ActionBar actions={asButtons} things={[replica]} />);
  expect([...document.querySelectorAll("[data-action]")].map((one) => one.getAttribute("data-action"))).toEqual(keys);
});

it("a VM that is off says that the copy of its disk rests", async () => {
  managerAnswers({});
  const detail = { ...apiVm("web1", "host1"), state: "stopped" as const, copyRests: true };
  await show(<Notices vm={adaptVm(detail)} detail={detail} />);
  await screen.findByText(/goes on only while it runs/);
});

it("an encrypted VM is exported only after a tick, which asks for its decryption", async () => {
  signIn("administrator");
  managerAnswers({ [`GET /vms/${web1.id}`]: { ...apiVm("web1", "host1"), hardware: { tpm: true } } });
  await show(<ExportDialog things={[{ ...web1, encryption: "full" }]} onClose={() => {}} />);
  await screen.findByText(/keys in its TPM/);
  const address = async () => (await screen.findByText("Download")).closest("a")?.getAttribute("href");
  expect(await address()).toBeNull();
  const [tpm, decrypt] = screen.getAllByRole("checkbox");
  fireEvent.click(decrypt as HTMLElement);
  expect(await address()).toMatch(/\?decrypt=true$/);
  fireEvent.click(tpm as HTMLElement);
  expect(await address()).toMatch(/\?decrypt=true&withTpm=true$/);
});

it("the export of a VM without a TPM offers no keys", async () => {
  signIn("administrator");
  const note = { code: "lacks", text: { en: "It lacks snapshots", zh: "" } };
  managerAnswers({ [`GET /vms/${web1.id}`]: apiVm("web1", "host1"), [`GET /vms/${web1.id}/ova`]: { notes: [note] } });
  await show(<ExportDialog things={[web1]} onClose={() => {}} />);
  await screen.findByText("It lacks snapshots");
  expect(screen.queryByRole("checkbox")).toBeNull();
});

it.each([
  ["snapshot", "snapshot"],
  ["suspend", "suspend"],
  ["backup", "backUp"],
  ["clone", "clone"],
])("a refused %s disables its button, and no other", async (operation, button) => {
  const condition = { code: "shared-disk", text: { en: "It has a shared disk", zh: "它有共享磁盘" } };
  vi.stubGlobal("fetch", async () => Response.json({ items: [{ operation, verdict: "refused", condition }] }));
  signIn("operator");
  await show(<ActionBar actions={asButtons} things={[web1]} />);
  const isDisabled = (key: string) => document.querySelector<HTMLButtonElement>(`[data-action="${key}"]`)?.disabled;
  await waitFor(() => expect(["snapshot", "suspend", "backUp", "clone"].filter(isDisabled)).toEqual([button]));
});

const refusing = (operation: string, code: string, en: string) =>
  vi.stubGlobal("fetch", async (request: Request) => {
    const refusal = { operation, verdict: "refused", condition: { code, text: { en, zh: en } } };
    return Response.json({ items: request.url.endsWith("/operations") ? [refusal] : [], total: 0 });
  });

it.each([
  ["shared-disk", "It has a shared disk", "It has a shared disk"],
  ["running", "It runs", "Shut it down first"],
])("the table's reason %s goes before the power state", async (code, condition, shown) => {
  refusing("ova-export", code, condition);
  signIn("operator");
  await show(<ActionMenu actions={vmActions} things={[web1]} />);
  fireEvent.click(screen.getByRole("button"));
  await waitFor(() => expect(document.querySelector('[data-action="export"] .action-note')?.textContent).toBe(shown));
});

it("a VM whose live migration the table refuses is offered only a cold one", async () => {
  refusing("live-migration", "cold-only", "Its live migration is switched off");
  await show(<MoveDialog things={[web1]} onClose={() => {}} />);
  await screen.findByText(/switched off, so a live migration is not possible/);
  const cold = screen.getByRole<HTMLInputElement>("checkbox");
  expect([cold.checked, cold.disabled]).toEqual([true, true]);
});

const large = { ...web1, memoryBytes: 64 * 2 ** 30 };

it("a suspend of a large VM names the pause first", async () => {
  signIn("operator");
  await show(<ActionBar actions={asButtons} things={[large]} />);
  fireEvent.click(screen.getByText("Suspend"));
  expect((await screen.findByText(/paused for about 10 minutes/)).textContent).toContain("21 minutes");
});

it("a snapshot names the pause once it includes the memory", async () => {
  signIn("operator");
  await show(<SnapshotDialog things={[large]} onClose={() => {}} />);
  const memory = await screen.findByRole("checkbox");
  expect(screen.queryByText(/paused for about/)).toBeNull();
  fireEvent.click(memory);
  expect(await screen.findByText(/paused for about 10 minutes/)).toBeTruthy();
});
