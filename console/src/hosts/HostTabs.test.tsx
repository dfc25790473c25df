import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { adaptHost } from "../api/adapt";
import { show } from "../testing/render";
import { apiHost } from "../testing/samples";
import { HostSummary } from "./HostTabs";

const bmc = { address: "192.0.2.1", port: 623, username: "admin" };

it("a host shows its sign of life, and when HA switched it off", async () => {
  const raw = apiHost("host1", { bmc, power: { state: "on", signOfLife: true, fencedAt: "2026-11-02T03:14:00Z" } });
  await show(<HostSummary host={adaptHost(raw)} raw={raw} />);
  expect(screen.queryByText("Seen in this boot")).not.toBeNull();
  expect(screen.queryByText("Last switched off by HA")).not.toBeNull();
});

it("a host without a BMC that was never fenced has neither line", async () => {
  const raw = apiHost("host1", { bmc: null, power: { state: "none", signOfLife: false, fencedAt: null } });
  await show(<HostSummary host={adaptHost(raw)} raw={raw} />);
  expect(screen.queryByText(/Sign of life|switched off by HA/)).toBeNull();
});
