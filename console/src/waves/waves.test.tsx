import { screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Schemas } from "../api/client";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { text } from "../testing/samples";
import { choicesOf, membersOf } from "./plan";
import { WavesTab } from "./WavesTab";

const plan = {
  cluster: "lab",
  url: "https://vc",
  user: "mover",
  thumbprint: "ab",
  networks: [{ there: "VM Network", here: "business" }],
  datastores: [{ there: "gold", here: "fast" }],
  datastore: "nfs",
  folder: "/Shop",
  testNetwork: "island",
  pauseSeconds: 0,
  fullCopy: true,
};
const web = { vm: "web", name: "", after: ["db"], diskBus: "sata" as const };
const db = { vm: "db", name: "ledger", after: [] };

async function showWave(change: Partial<Schemas["Wave"]>, more = {}) {
  const vms = [
    { ...web, group: 2, state: "planned" },
    { ...db, group: 1, state: "planned" },
  ];
  const items = [{ ...plan, name: "shop", stage: "planned", sinceMillis: 0, vms, ...change }];
  const writes = managerAnswers({ "GET /waves": { items }, ...more });
  await show(<WavesTab />);
  await screen.findByText("shop");
  return writes;
}

it.each([
  ["planned", "edit check test cutOver delete"],
  ["test-copying", "endTest"],
  ["testing", "endTest"],
  ["shutting-down", "cancel"],
  ["copying", "cancel"],
  ["starting", ""],
  ["done", "delete"],
] as const)("a wave that is %s offers: %s", async (stage, keys) => {
  await showWave({ stage });
  const offered = [...document.querySelectorAll<HTMLElement>(".panel [data-action]")];
  expect(offered.map(({ dataset }) => dataset.action).join(" ")).toBe(keys);
});

it.each([
  ["Test boot", "planned", /snapshot in vSphere/, "test"],
  ["End test", "testing", /powered off and deleted/, "end-test"],
  ["Cut over", "planned", /originals are shut down/, "cut-over"],
  ["Cancel cut-over", "copying", /powered on again/, "cancel"],
] as const)("%s names its consequences first, and is then begun, not done", async (button, stage, means, action) => {
  const accepted = Response.json({}, { status: 202 });
  const writes = await showWave({ stage }, { [`POST /waves/shop/actions/${action}`]: accepted });
  await press(button);
  await screen.findByText(means);
  expect(writes).toEqual([]);
  await press(button);
  await screen.findByText(`${button} · shop: begun`);
  expect(writes).toEqual([[`POST /waves/shop/actions/${action}`, null]]);
});

it("the report has each VM's progress, downtime, link and note, and the wave's failure", async () => {
  const made = { id: "v1", name: "ledger" };
  const note = text("Held up", "受阻");
  const vms = [{ ...db, group: 1, state: "copying-behind" as const, made, percent: 35, downtimeMillis: 2345, note }];
  await showWave({ stage: "done", vms, failure: text("web does not run", "web 未运行") });
  for (const shown of ["35%", "2.35 s", "Held up", "web does not run"]) expect(screen.getByText(shown)).toBeTruthy();
  expect(screen.getByText("ledger").getAttribute("href")).toBe("/vms/ledger");
});

it("a check shows what speaks against each VM, and against all", async () => {
  const vms = [
    { vm: "web", group: 2, refusal: text("No tools", "无") },
    { vm: "db", group: 1, startsAtOnce: true, notes: [text("A new TPM", "新的 TPM")] },
  ];
  const estimate = { millis: 7_200_000, bytesPerSecond: 100 << 20, measured: false };
  const writes = await showWave(
    {},
    { "POST /waves/shop/preview": { ready: false, refusal: text("No room", "无"), vms, estimate } },
  );
  await press("Check");
  for (const shown of ["No tools", "No room", "Starts at once", /can't be cut over/]) await screen.findByText(shown);
  for (const shown of ["A new TPM", /about 2 h.* if the link/]) expect(screen.getByText(shown)).toBeTruthy();
  expect(writes).toHaveLength(1);
});

it("an edit sends the whole plan again, and nothing of the report", async () => {
  const writes = await showWave({});
  await press("Edit");
  type("Password", "secret");
  await press("Save");
  await waitFor(() => expect(writes).toEqual([["PUT /waves/shop", { ...plan, password: "secret", vms: [web, db] }]]));
});

it("nobody waits for a VM that has left the wave", () => {
  expect(membersOf(["web", "mail"], [web, db])).toEqual([
    { ...web, after: [] },
    { vm: "mail", after: [] },
  ]);
});

it("VMs of the same name are chosen by their ids", () => {
  const vms = ["db", "web", "web"].map((name, at) => ({ id: `vm-${at}`, name, off: true }));
  expect(choicesOf(vms).map(({ value }) => value)).toEqual(["db", "vm-1", "vm-2"]);
});
