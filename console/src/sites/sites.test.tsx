import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { Schemas } from "../api/client";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { SiteNotice, VmRecovery } from "./Glance";
import { instantsOf, lossOf, pointOf } from "./points";
import { RecoveryPage } from "./RecoveryPage";

vi.mock("../api/hosts", async (original) => ({ ...(await original<object>()), useNetworks: () => ["business"] }));

const at = (time: string) => `2026-03-17T${time}Z`;
const vm = (name: string, ...points: string[]): Schemas["ReplicatedVm"] => ({
  ...{ name, id: "", stage: "steady", percent: 0, backlogBytes: 0, sentBytes: 0, comparedBytes: 0, problem: null },
  ...{ pointAt: at("10:30:00"), ageMillis: 4000, points: points.map(at) },
});
const db = vm("db", "09:00:01", "10:00:00");
const web = vm("web", "10:00:04.500");
const settings = {
  site: "east",
  groups: [{ vms: ["db"] }, { vms: ["web"] }],
  rpoSeconds: 30,
  waitSeconds: 20,
  witness: true,
  datastore: "nfs",
  drillNetwork: "island",
  networks: ["a=b", "c=d"],
  addresses: [],
  stayOff: ["web"],
};

async function showPlan(change: Partial<Schemas["PlanReplication"]>) {
  const replication = { role: "standby", ageMillis: 4000, problems: [], vms: [db, web], runs: [], ...change };
  const writes = managerAnswers({
    "GET /recovery-plans": { items: [{ ...settings, name: "shop", replication }] },
    "GET /replicas": {
      items: [{ id: "1", name: "files", plan: "", points: [at("09:00:07"), at("10:30:00")], kept: [] }],
    },
    "GET /replica-retention": { hours: 48, days: 0, minutes: 30, budgetBytes: 5000000 },
    "GET /recovery-reports": {
      items: [
        {
          task: "t",
          kind: "switch-over",
          plan: "gone",
          actor: "ana",
          state: "done",
          lostMillis: 0,
          rtoMillis: 1,
          vms: [],
        },
      ],
    },
    "GET /peer-sites": { items: [{ name: "east", state: "unreachable", networks: ["standby"], datastores: ["nfs2"] }] },
  });
  await show(<RecoveryPage />);
  await screen.findByText("shop");
  return writes;
}

const openPlanMenu = () => fireEvent.click(within(screen.getByRole("region", { name: "shop" })).getByText("Actions"));

const isReady = () => !document.querySelector<HTMLButtonElement>('[type="submit"]')?.disabled;

it("offers one instant for each round of hourly points, and tells what it loses", () => {
  expect(instantsOf([db, web])).toEqual([at("10:00:04.500"), at("09:00:01")]);
  expect(lossOf(db, pointOf(db, at("10:00:04.500")))).toBe(30 * 60_000 + 4000);
  expect(lossOf(web, pointOf(web, at("09:00:01")))).toBeNull();
});

it("a typed time is sent, and half a time is not taken for the newest point", async () => {
  const writes = await showPlan({ failoverProof: "witness", vms: [{ ...db, allSince: at("09:30:00") }] });
  await press("Failover");
  fireEvent.mouseDown(await screen.findByRole("combobox"));
  fireEvent.click(await screen.findByText(/A time since/));
  type(/name of the plan/, "shop");
  const time = screen.getByLabelText(/A time since/, { selector: "input" });
  fireEvent.change(time, { target: { value: "" } });
  await screen.findByText("Enter the whole date and time.");
  const meant = new Date(at("10:20:30"));
  const local = new Date(+meant - meant.getTimezoneOffset() * 60_000).toJSON().slice(0, 19);
  fireEvent.change(time, { target: { value: local } });
  await screen.findByText(/The last one up to/);
  screen.getByText(/of at least 9 min/);
  await waitFor(() => expect(isReady()).toBe(true));
  await press("Failover");
  await waitFor(() => expect(writes[0]?.[1]).toMatchObject({ before: meant.toJSON() }));
});

it.each([
  ["none", "There is no proof that east has stopped.", true],
  ["witness", "The witness must prove that east has stopped.", false],
])("a failover with the proof %s says so, and names the loss", async (failoverProof, said, withoutProof) => {
  const writes = await showPlan({ failoverProof });
  await press("Failover");
  await screen.findByText(said);
  screen.getByText(/are lost: up to 4.00 s/);
  expect(isReady()).toBe(false);
  type(/name of the plan/, "shop");
  if (withoutProof) await press("I have made sure that the VMs at the primary site are off, and stay off.");
  await waitFor(() => expect(isReady()).toBe(true));
  await press("Failover");
  await waitFor(() =>
    expect(writes).toEqual([["POST /recovery-plans/shop/actions/failover", { confirm: "shop", withoutProof }]]),
  );
});

it.each([
  ["As in the last attempt", undefined],
  ["Newest point", "9999-01-01T00:00:00Z"],
  [/:04/, at("10:00:04.500")],
])("a repeated failover takes other points only when they are chosen: %s", async (choice, before) => {
  const writes = await showPlan({ role: "primary", vms: [vm("db"), web] });
  openPlanMenu();
  await press("Repeat failover");
  fireEvent.mouseDown(await screen.findByRole("combobox"));
  fireEvent.click(await screen.findByText(choice, { selector: ".ant-select-item-option-content" }));
  type(/name of the plan/, "shop");
  await waitFor(() => expect(isReady()).toBe(true));
  await press("Repeat failover");
  await waitFor(() =>
    expect(writes).toEqual([["POST /recovery-plans/shop/actions/failover", { confirm: "shop", before }]]),
  );
});

it("a replica without a plan is recovered from the chosen point, as a new VM", async () => {
  const writes = await showPlan({});
  await press("Recover VM");
  fireEvent.mouseDown(await screen.findByRole("combobox"));
  fireEvent.click(await screen.findByText(/:07/, { selector: ".ant-select-item-option-content" }));
  type(/new VM named/, "clean");
  await screen.findByText(/disconnected network adapters/);
  await press("Recover VM");
  await waitFor(() =>
    expect(writes).toEqual([
      ["POST /vms/1/actions/recover", { before: at("09:00:07"), newName: "clean", start: true }],
    ]),
  );
});

it("a plan tells which points may be wrong, and its primary site verifies it", async () => {
  const vms = [{ ...db, verifiedAt: at("08:00:00"), differedAt: at("08:00:00") }, web];
  const writes = await showPlan({ role: "primary", vms });
  expect(screen.getByText(/may be wrong/).closest("tr")?.textContent).toContain("db");
  expect(screen.getByText("Never").closest("tr")?.textContent).toContain("web");
  openPlanMenu();
  await press("Verify replicas");
  fireEvent.click(within(await screen.findByRole("dialog")).getByText("Verify replicas"));
  await waitFor(() => expect(writes).toEqual([["POST /recovery-plans/shop/actions/verify", {}]]));
});

it("a change of the retention keeps the other figure", async () => {
  const writes = await showPlan({});
  await press("Point retention");
  await screen.findByLabelText(/daily points/);
  type(/daily points/, "7");
  await press("Save");
  await waitFor(() => expect(writes).toEqual([["PATCH /replica-retention", { days: 7 }]]));
});

it("the report of a removed plan names who ordered the run", async () => {
  await showPlan({});
  expect((await screen.findByText("gone")).closest("tr")?.textContent).toContain("ana");
});

it("other pages tell of a failover, and of a VM whose replication has never worked", async () => {
  const replication = { homeProof: "person", rpoMet: true, vms: [{ ...db, id: "1", ageMillis: null }] };
  managerAnswers({ "GET /recovery-plans": { items: [{ ...settings, name: "shop", replication }] } });
  await show(
    <>
      <SiteNotice />
      <VmRecovery vm={{ id: "1", recoveryPlan: "shop" }} />
    </>,
  );
  await screen.findByText("shop: failed over to this site");
  expect(screen.getByText("shop: RPO not met").getAttribute("href")).toBe("/disaster-recovery");
});

it("the plan's dialog offers the names of the peer site", async () => {
  const writes = await showPlan({ role: "primary" });
  openPlanMenu();
  await press("Edit plan");
  for (const [label, option] of Object.entries({ "Target datastore": "nfs2", "Network mapping": "business=standby" })) {
    fireEvent.mouseDown(await screen.findByLabelText(label));
    fireEvent.click(await screen.findByText(option, { selector: ".ant-select-item-option-content" }));
  }
  await press("Save");
  const changed = { ...settings, datastore: "nfs2", networks: [...settings.networks, "business=standby"] };
  await waitFor(() => expect(writes).toEqual([["PUT /recovery-plans/shop", changed]]));
});

it("an edit keeps every setting of the plan", async () => {
  const writes = await showPlan({ role: "primary" });
  openPlanMenu();
  await press("Edit plan");
  await press("Save");
  await waitFor(() => expect(writes).toEqual([["PUT /recovery-plans/shop", settings]]));
});
