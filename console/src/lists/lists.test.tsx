import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { AuditTable } from "../access/AuditTable";
import { store } from "../api/store";
import { SnapshotsPage } from "../storage/SnapshotsPage";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { apiSnapshot, apiVm } from "../testing/samples";
import { VmTable } from "../vms/VmTable";
import "../actions/OpenedMenu";
import "../actions/Question";
import "../vms/BulkDialogs";
import { csvOf } from "./csv";
import { periodOf } from "./TimeFilter";

const vms = [
  apiVm("bank", "host1", { displayName: "网银", tags: ["db"], contact: "=cmd()" }),
  apiVm("mail", "host1", { tags: ["edge"] }),
];

function withVms() {
  act(() => store.apply({ id: "1", kind: "snapshot", data: apiSnapshot({ vms }) }));
  return managerAnswers({ "GET /vms": { items: vms } });
}

async function exported(): Promise<string> {
  const made = vi.spyOn(URL, "createObjectURL").mockReturnValue("#");
  await press("Export CSV");
  await waitFor(() => expect(made).toHaveBeenCalled());
  return (made.mock.calls[0]?.[0] as Blob | undefined)?.text() ?? "";
}

afterEach(() => {
  store.reset();
  localStorage.clear();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it("a spreadsheet reads CSV as UTF-8, and runs no cell", () => {
  expect(csvOf([["网银", 'a,"b"', "=1", "+1", " -1", "@a", -1, null]])).toBe(
    `\uFEFF网银,"a,""b""",'=1,'+1,' -1,'@a,-1,\r\n`,
  );
});

it("a day is a whole local day, and an end that is not filled in is open", () => {
  const local = (day: number) => new Date(2026, 2, day).toISOString();
  expect(periodOf("on 2026-03-17")).toEqual({ since: local(17), until: local(18) });
  expect(periodOf("/2026-03-17T23:59")).toEqual({ until: local(18) });
  expect(periodOf("")).toEqual({});
});

it("the filter stands in the address, and Back brings it back", async () => {
  withVms();
  const { router } = await show(<VmTable />);
  await screen.findByText("mail");
  fireEvent.change(screen.getByRole("searchbox"), { target: { value: "网" } });
  await waitFor(() => expect(router.state.location.search).toEqual({ "vms.search": "网" }));
  await waitFor(() => expect(screen.queryByText("mail")).toBeNull());
  act(() => router.history.push("/?vms.tag=edge"));
  await screen.findByText("mail");
  expect(screen.queryByText("网银")).toBeNull();
  act(() => router.history.back());
  await screen.findByText("网银");
  expect(screen.queryByText("mail")).toBeNull();
});

it("chosen columns are remembered, and CSV has them", async () => {
  withVms();
  const first = await show(<VmTable />);
  await press("Columns");
  fireEvent.click(await screen.findByLabelText("Contact"));
  fireEvent.click(screen.getByLabelText("Host", { selector: "input" }));
  first.unmount();
  await show(<VmTable />);
  await screen.findByText("=cmd()");
  const text = await exported();
  expect(text).toMatch(/Tags,Contact,vCPUs.*\r\nmail,.*\r\n网银,.*,db,'=cmd\(\),/);
  expect(text).not.toContain("host1");
});

it("CSV has every page of a list that the manager pages", async () => {
  vi.stubGlobal("fetch", async (request: Request) => {
    const query = new URL(request.url).searchParams;
    const length = query.get("limit") === "1000" && query.get("from") === "0" ? 1000 : 1;
    return Response.json({
      items: Array.from({ length }, () => apiVm(`from-${query.get("from")}`, null)),
      total: 1001,
    });
  });
  act(() => store.apply({ id: "1", kind: "snapshot", data: apiSnapshot({ vms: [], vmsLeftOut: true }) }));
  await show(<VmTable />);
  await screen.findByText("from-0");
  const lines = (await exported()).trim().split("\r\n");
  expect([lines.length, lines.at(-1)?.split(",")[0]]).toEqual([1002, "from-1000"]);
});

it("a selection gets a tag, and keeps its others", async () => {
  const writes = withVms();
  await show(<VmTable />);
  fireEvent.click(await screen.findByLabelText("网银"));
  fireEvent.click(screen.getByLabelText("mail"));
  fireEvent.click(screen.getByTestId("vm-tools").querySelector("[data-actions]") as HTMLElement);
  await press("Edit tags");
  await screen.findByText("Add tags");
  type("Add tags", "tier1,");
  await screen.findByText("tier1");
  fireEvent.submit(document.querySelector(".dialog-form") as HTMLElement);
  await waitFor(() => expect(writes).toEqual(vms.map(({ id }) => [`PATCH /vms/${id}`, { addTags: ["tier1"] }])));
});

it("the audit of one object asks for it and for the time, and shows sentences", async () => {
  const queries: string[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    queries.push(new URL(request.url).search);
    const text = { en: "ana started db", zh: "ana 已启动 db" };
    return Response.json({ items: [{ id: 1, at: "2026-03-17T10:00:00Z", outcome: "done", text, details: {} }] });
  });
  const { router } = await show(<AuditTable about="v1" />, "zh");
  await screen.findByText("ana 已启动 db");
  act(() => router.history.push("/?audit.time=24h"));
  await waitFor(() => expect(queries.at(-1)).toMatch(/^\?object=v1&since=/));
});

it("all snapshots are listed with what is known of their sizes, and deleted from there", async () => {
  const listed = (id: string, more: object) => ({
    snapshot: { id, name: id, takenAt: "2026-03-17T10:00:00Z", stage: "ready" },
    vm: { id: "v1", name: "bank" },
    cluster: { id: "c1", name: "default" },
    datastores: [],
    ...more,
  });
  const items = [listed("s1", { measurable: true, sizeBytes: 2 ** 30 }), listed("s2", { measurable: false })];
  const writes = managerAnswers({ "GET /snapshots": { items, total: 2 } });
  await show(<SnapshotsPage />);
  await screen.findByText("1 GiB");
  screen.getByText("Unknown on SAN and Ceph");
  for (const { snapshot } of items) fireEvent.click(screen.getByLabelText(`${snapshot.name} of bank`));
  await press("Delete");
  await screen.findByText("Delete 2 snapshots?");
  await press("Delete");
  await waitFor(() =>
    expect(writes.map(([call]) => call)).toEqual(["DELETE /vms/v1/snapshots/s1", "DELETE /vms/v1/snapshots/s2"]),
  );
});
