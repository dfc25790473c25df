import { expect, it } from "vitest";
import { deviceRows } from "./deviceRows";

it("of two devices with one label the last leaves, and a new one follows", () => {
  const present = ["a", "b"].map((address) => ({ label: "gpu", address }));
  expect(deviceRows(present, ["key", "gpu"])).toMatchObject([
    { address: "a", isLeaving: false },
    { address: "b", isLeaving: true },
    { label: "key" },
  ]);
});
