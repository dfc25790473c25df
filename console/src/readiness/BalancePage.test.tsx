import { fireEvent, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { show } from "../testing/render";
import { reference, text } from "../testing/samples";
import { BalanceView } from "./BalancePage";

it("a recommendation shows its gain, and is applied by ids", async () => {
  const from = { host: reference("h1", "host1"), before: 0.75, after: 0.5 };
  const to = { host: reference("h2", "host2"), before: 0, after: 0.25 };
  const move = { vm: reference("v1", "db"), from, to, gain: 0.25, memoryBytes: 2 ** 33 };
  const moves = [move, { ...move, vm: reference("v2", "web"), gain: -0.1, swapWith: reference("v3", "mail") }];
  const apply = vi.fn();
  await show(<BalanceView balance={{ mode: "manual", hosts: [], moves }} onApply={apply} />);
  expect(screen.getByText("25 points")).toBeTruthy();
  expect(screen.getByText("Swap with mail")).toBeTruthy();
  fireEvent.click(screen.getAllByText("Apply", { selector: "button span" })[0] as HTMLElement);
  expect(apply).toHaveBeenCalledWith({ vm: "v1", host: "h2" });
});

it("balancing that rests says why", async () => {
  const obstacle = text("HA is paused", "高可用已暂停");
  await show(<BalanceView balance={{ mode: "manual", hosts: [], moves: [], obstacle }} onApply={undefined} />, "zh");
  expect(screen.getByText("高可用已暂停")).toBeTruthy();
});
