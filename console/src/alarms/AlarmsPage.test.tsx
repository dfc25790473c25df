import { screen, waitFor } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { Schemas } from "../api/client";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { AlarmsPage } from "./AlarmsPage";

const object = { kind: "host", id: "h2", name: "host2" } as const;
const alarm: Schemas["Alarm"] = {
  id: "c1/ALARM_HOST_DOWN/h2",
  key: "0a1b",
  code: "alarm-host-down",
  severity: "error",
  since: "2026-11-02T03:14:00Z",
  active: true,
  text: { en: "Host host2 is down.", zh: "主机 host2 已宕机。" },
  remedy: { en: "Type `holdfast ha enable`.", zh: "请执行 `holdfast ha enable`。" },
  object,
  mayChange: true,
};
const overview = (one: Schemas["Alarm"]) => ({ "GET /alarm-overview": { items: [one], total: 1 } });

describe("the page of alarms", () => {
  it("shows a viewer the object, the remedy and what others have said, but no button", async () => {
    const acknowledgement = { by: "li.na", at: alarm.since, comment: "<b>new board</b>" };
    managerAnswers(overview({ ...alarm, acknowledgement, silencedUntil: alarm.since, mayChange: false }));
    await show(<AlarmsPage />, "zh");
    expect((await screen.findByText("host2")).getAttribute("href")).toBe("/hosts/host2");
    expect(screen.getByText("holdfast ha enable").tagName).toBe("CODE");
    expect(screen.getByText("查看手册").getAttribute("href")).toBe("/help/reference/alarms#alarm-host-down");
    expect(screen.getByText("<b>new board</b>")).toBeTruthy();
    expect(screen.getByText(/^静默至/)).toBeTruthy();
    expect(screen.queryByText("取消确认")).toBeNull();
  });

  it("gives a button as the remedy where the console has one", async () => {
    managerAnswers(overview({ ...alarm, remedy: { en: "Type `holdfast host power-on host2`.", zh: "" } }));
    await show(<AlarmsPage />);
    await screen.findByText("Host host2 is down.");
    expect(document.querySelector(".alarm-remedy")?.textContent).toContain("Use “Host host2 › Power on”.");
  });

  it("silences all alarms of an alarm's object", async () => {
    const writes = managerAnswers(overview(alarm));
    await show(<AlarmsPage />);
    await press("Silence");
    await press("All alarms of host2");
    await press("Silence");
    await waitFor(() => expect(writes).toEqual([["POST /silences", { host: "h2", minutes: 120 }]]));
  });

  it("changes an object's own threshold, not the one for all", async () => {
    const values = { enabled: true, limit: 90, lastingMinutes: 30 };
    const own = { ...values, name: "host-cpu", objectKind: "host", unit: "percent", object, mayChange: true };
    const writes = managerAnswers({ "GET /thresholds": { items: [own] } });
    await show(<AlarmsPage />);
    await press("Thresholds");
    await press("Edit");
    type("Limit (%)", "70");
    await press("Save");
    const body = { limit: 70, object: "h2" };
    await waitFor(() => expect(writes).toEqual([["PATCH /thresholds/host-cpu", body]]));
  });
});
