import { fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { identityIs } from "../access/identity";
import { adaptVm } from "../api/adapt";
import { ApiError, client } from "../api/client";
import type { Vm } from "../model/types";
import { show } from "../testing/render";
import { apiVm } from "../testing/samples";
import { type Action, ActionBar, useContextMenu } from ".";

const vm = (name: string, more: Partial<Vm> = {}) => ({
  ...adaptVm(apiVm(name, "host1")),
  clusterName: "east",
  ...more,
});
const action = (key: string, more: Partial<Action<Vm>> = {}): Action<Vm> => ({
  key,
  label: () => key,
  group: "",
  isPrimary: () => true,
  ...more,
});

function Row({ actions, things }: { actions: Action<Vm>[]; things: Vm[] }) {
  return <p {...useContextMenu(actions)(things)}>row</p>;
}

describe("actions", () => {
  it("act on those of a selection that are ready, go on after a refusal, and tell both outcomes", async () => {
    const run = vi.fn(async ({ name }: Vm) => {
      if (name === "a") throw new ApiError(409, null, "refused");
    });
    const whyNot = ({ name }: Vm) => (name === "b" ? "It runs" : null);
    const actions = [action("Start", { isForMany: true, whyNot, run }), action("Rename")];
    await show(<Row actions={actions} things={[vm("a"), vm("b"), vm("c", { displayName: "财务 系统" })]} />);
    fireEvent.contextMenu(screen.getByText("row"));
    const item = await screen.findByRole("menuitem");
    expect(item.textContent).toBe("Startfor 2 of 3");
    fireEvent.click(item);
    expect((await screen.findByRole("alert")).textContent).toBe("Start · a: failedrefused: HTTP 409");
    expect(screen.getByText("Start · 财务 系统: done")).toBeTruthy();
    expect(screen.getByText("b: It runs")).toBeTruthy();
    expect(run.mock.calls.map(([{ name }]) => name)).toEqual(["a", "c"]);
  });

  it("give each reason for which no VM of a selection is ready", async () => {
    const whyNot = ({ name }: Vm) => (name === "b" ? "It runs" : "It has no disk");
    await show(<Row actions={[action("Start", { isForMany: true, whyNot })]} things={[vm("a"), vm("b"), vm("c")]} />);
    fireEvent.contextMenu(screen.getByText("row"));
    await screen.findByText("a, c: It has no disk · b: It runs");
  });

  it("show what the manager's table refuses, and what would end other work", async () => {
    const condition = { code: "in-backup", text: { en: "It is being backed up", zh: "它正在备份" } };
    const items = [
      { operation: "snapshot", verdict: "refused", condition },
      { operation: "live-migration", verdict: "refused", condition },
      { operation: "cold-migration", verdict: "ends-work", condition },
    ];
    vi.stubGlobal("fetch", async () => Response.json({ items }));
    onTestFinished(() => void vi.unstubAllGlobals());
    const actions = [
      action("Snapshot", { operations: ["snapshot"] }),
      action("Migrate", { operations: ["live-migration", "cold-migration"] }),
    ];
    await show(<Row actions={actions} things={[vm("a")]} />);
    fireEvent.contextMenu(screen.getByText("row"));
    const shown = await screen.findAllByRole("menuitem");
    expect(shown.map((item) => [item.textContent, item.getAttribute("aria-disabled")])).toEqual([
      ["SnapshotIt is being backed up", "true"],
      ["MigrateIt is being backed up. This action ends that work", "false"],
    ]);
    fireEvent.click(shown[1] as HTMLElement);
  });

  it("do nothing before the question is answered, and tell of no answer in the person's language", async () => {
    vi.stubGlobal("fetch", async () => Promise.reject(new TypeError("Failed to fetch")));
    onTestFinished(() => void vi.unstubAllGlobals());
    const run = vi.fn(() => client.POST("/vms/{vm}/actions/reset", { params: { path: { vm: "a" } } }));
    const ask = () => ({ title: "Sure?", consequences: "All is lost." });
    await show(<ActionBar actions={[action("Erase", { ask, run })]} things={[vm("a")]} />, "zh");
    fireEvent.click(screen.getByText("Erase"));
    await screen.findByText("All is lost.");
    expect(run).not.toHaveBeenCalled();
    fireEvent.click(screen.getAllByText("Erase").at(-1) as HTMLElement);
    expect((await screen.findByRole("alert")).textContent).toContain("管理节点未应答");
    await waitFor(() => expect(screen.queryByText("All is lost.")).toBeNull());
  });

  it.each([
    ["operator@east", "/Shop/Test", ["group", "folder", "cluster"]],
    ["operator@east:/Shop", "/Shop/Test", ["group", "folder"]],
    ["operator@east:/Shop", "/Shop 2", []],
    ["operator@west:/Shop", "/Shop", []],
    ["viewer@east:/Shop", "/Shop", []],
    ["operator@east/web", "/Shop", ["group"]],
  ])("are offered to %s for a VM in %s as the manager would allow them", async (grant, path, offered) => {
    const person = { name: "li.na", kind: "account", ends: null, hasPassword: true, secondFactor: false } as const;
    identityIs({ ...person, source: "local", roles: [grant] });
    const actions = (["group", "folder", "cluster"] as const).map((scope) =>
      action(scope, { role: "operator", scope }),
    );
    await show(
      <ActionBar actions={actions} things={[vm("a", { tags: ["web"], folder: { id: "f", name: "", path } })]} />,
    );
    expect(screen.queryAllByRole("button").map((button) => button.textContent)).toEqual(offered);
  });
});
