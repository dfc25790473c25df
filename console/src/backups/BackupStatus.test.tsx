import { screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { client, type Schemas } from "../api/client";
import { show } from "../testing/render";
import { reference } from "../testing/samples";
import { BackupStatus } from "./BackupStatus";

it("an old backup and a failed restore test do not look well", async () => {
  const at = "2026-03-01T01:00:00Z";
  const items: Schemas["BackupStatus"][] = [
    {
      vm: reference("v1", "web1"),
      policy: "nightly",
      recent: false,
      takenAt: at,
      failure: "",
      testedAt: at,
      testFailure: "no answer",
    },
  ];
  vi.spyOn(client, "GET").mockResolvedValueOnce({ data: { items }, response: new Response() } as never);
  await show(<BackupStatus />);
  expect(await screen.findByText("Overdue", {}, { timeout: 30_000 })).toBeTruthy();
  expect(screen.getByText("no answer")).toBeTruthy();
  expect(screen.queryByText("Passed")).toBeNull();
}, 60_000);
