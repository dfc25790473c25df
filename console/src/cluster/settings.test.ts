import { expect, it } from "vitest";
import { changeOf, type Settings } from "./settings";

it("only the settings that the person has changed are sent", () => {
  const before = { name: "lab", profile: "custom", missedReports: 3, sharePercent: 33, minimumHosts: 2 } as Settings;
  expect(changeOf(before, before)).toEqual({});
  expect(changeOf(before, { ...before, missedReports: 5, minimumHosts: 3 })).toEqual({
    missedReports: 5,
    brake: { minimumHosts: 3 },
  });
  expect(changeOf(before, { profile: "array" })).toEqual({ lease: { profile: "array" } });
  expect(changeOf({ ...before, network: "10.0.9.0/24" }, { network: "" })).toEqual({ moves: { network: "" } });
});
