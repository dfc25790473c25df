import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { identityIs } from "../access/identity";
import { store } from "../api/store";
import type { Task } from "../model/tasks";
import { show } from "../testing/render";
import { apiSnapshot, at } from "../testing/samples";
import { TaskDock } from "./TaskDock";
import { TasksOf } from "./TasksOf";

const words = (en: string, zh: string) => ({ code: "x", text: { en, zh } });
const backup: Task = {
  id: "t1",
  kind: "backup",
  title: words("Back up web to nas", "将 web 备份到 nas"),
  subject: { type: "vm", id: "web", name: "web" },
  cluster: null,
  actor: "li.na",
  state: "running",
  step: null,
  percent: 40,
  cancellable: true,
  failure: null,
  warning: null,
  startedAt: at(0),
  endedAt: null,
};

function begin(role: "viewer" | "operator") {
  const person = { name: "li.na", kind: "account", ends: null, hasPassword: true, secondFactor: false } as const;
  identityIs({ ...person, source: "local", roles: [role] });
  store.apply({ id: "1", kind: "snapshot", data: apiSnapshot({ tasks: [backup] }) });
}

afterEach(() => {
  store.reset();
  localStorage.clear();
  vi.unstubAllGlobals();
});

describe("the panel of tasks", () => {
  it("follows the events, and tells a failure in the person's language", async () => {
    begin("viewer");
    await show(<TaskDock />, "zh");
    fireEvent.click(screen.getByRole("button", { name: "任务：1 个进行中" }));
    await screen.findByText("li.na");
    expect(screen.getByRole("progressbar").getAttribute("value")).toBe("40");
    expect(screen.queryByText("取消任务")).toBeNull();

    const failure = words("no host is connected", "没有已连接的主机");
    const data = { ...backup, state: "failed", failure, cancellable: false, endedAt: at(5) };
    act(() => store.apply({ id: "2", kind: "task", data }));
    expect(screen.getByRole("listitem").textContent).toContain("没有已连接的主机");
    expect(screen.getByRole("alert").textContent).toBe("将 web 备份到 nas · 失败没有已连接的主机");
    expect(screen.getByRole("button", { name: "任务" })).toBeTruthy();
    expect(screen.queryByRole("progressbar")).toBeNull();
  });

  it("tells once of the end of the person's own tasks, and not of old ones or those of others", async () => {
    const done = { ...backup, state: "done", cancellable: false, endedAt: at(5) } as const;
    begin("viewer");
    store.apply({ id: "2", kind: "task", data: { ...done, id: "old" } });
    const { container } = await show(<TaskDock />);
    for (const data of [{ ...done, id: "other", actor: "wang" }, done, done])
      act(() => store.apply({ id: "3", kind: "task", data }));
    const told = [...container.querySelectorAll("[data-notice]")].map((notice) => notice.textContent);
    expect(told).toEqual(["Back up web to nas · Done"]);
  });

  it("cancels after a question, and shows a refusal", async () => {
    const fetch = vi.fn(async (_: Request) => Response.json({ detail: "It has ended." }, { status: 409 }));
    vi.stubGlobal("fetch", fetch);
    begin("operator");
    await show(<TaskDock />);
    fireEvent.click(screen.getByTestId("tasks"));
    fireEvent.click(await screen.findByText("Cancel task"));
    await screen.findByText("Let it go on");
    expect(fetch).not.toHaveBeenCalled();
    fireEvent.click(screen.getAllByText("Cancel task").at(-1) as HTMLElement);
    await waitFor(() => expect(fetch.mock.calls[0]?.[0].url).toMatch(/\/tasks\/t1\/actions\/cancel$/));
    expect(await screen.findByText("It has ended.")).toBeTruthy();
  });
});

describe("the tasks of one thing", () => {
  it("leave room for its events, until the older ones are asked for", async () => {
    begin("viewer");
    const tasks = Array.from(
      { length: 8 },
      (_, number): Task => ({ ...backup, id: `t${number}`, state: "done", cancellable: false, endedAt: at(number) }),
    );
    store.apply({ id: "2", kind: "snapshot", data: apiSnapshot({ tasks }) });
    await show(<TasksOf subjectId="web" />, "en");
    expect(await screen.findAllByRole("listitem")).toHaveLength(5);
    fireEvent.click(screen.getByRole("button", { name: "Load older" }));
    expect(screen.getAllByRole("listitem")).toHaveLength(8);
  });
});
