import { screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { CapacityBar } from "../common/CapacityBar";
import { show } from "../testing/render";
import { apiVm } from "../testing/samples";
import { Use } from "./Use";

const mib = 1 << 20;
const vm = (guest: object) =>
  apiVm("web", "host1", { memoryBytes: 256 * mib, use: { cpuCores: 0, memoryBytes: 223 * mib, ...guest } });

it("a VM's use of memory is the guest's own figure, with the host's beside it", async () => {
  await show(<Use vm={vm({ guestMemoryUsedBytes: 21 * mib, guestMemoryTotalBytes: 218 * mib })} of="memoryBytes" />);
  expect(screen.getByText("10% in use in the guest")).toBeTruthy();
  expect(screen.getByText("223 MiB on the host")).toBeTruthy();
});

it("without the guest's figure no use is claimed", async () => {
  const { container } = await show(<Use vm={vm({})} of="memoryBytes" />);
  expect(container.textContent).toBe("256 MiB223 MiB on the host · the guest reports no figures");
});

it("a busy host without VMs is shown as busy", async () => {
  const { container } = await show(
    <CapacityBar label="CPU" capacity={{ total: 2, allocated: 0, used: 2 }} show={String} />,
  );
  expect(screen.getByText("100% in use")).toBeTruthy();
  expect(screen.getByText("0% allocated")).toBeTruthy();
  expect(container.querySelector(".capacity-full")).not.toBeNull();
});
