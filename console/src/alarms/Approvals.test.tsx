import { screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { Approvals } from "./Approvals";

const patient = { timeout: 60_000 };
const waiting = {
  id: "5c1e",
  by: "li.na",
  at: "2027-01-05T10:00:00Z",
  until: "2027-01-05T11:00:00Z",
  text: { en: "li.na asks to confirm a recovery key", zh: "li.na 申请确认恢复密钥" },
  settings: [{ en: "id of the key: 0A1B", zh: "密钥编号：0A1B" }],
  alarm: "subject",
  needsRecoveryKey: true,
  mayApprove: true,
  mayReject: true,
};

it("the second person reads a request, and approves it with the saved key", patient, async () => {
  const writes = managerAnswers({ "GET /approvals": { items: [waiting] } });
  await show(<Approvals />);
  await screen.findByText("id of the key: 0A1B", {}, patient);
  await press("Approve");
  type("Recovery key", "HFRK1-AAAA");
  await press("Approve");
  const approval = ["POST /approvals/5c1e/actions/approve", { recoveryKey: "HFRK1-AAAA" }];
  await waitFor(() => expect(writes).toEqual([approval]), patient);
});

it("the first person can only withdraw a request", patient, async () => {
  const writes = managerAnswers({ "GET /approvals": { items: [{ ...waiting, mayApprove: false }] } });
  await show(<Approvals />);
  await screen.findByText(waiting.text.en, {}, patient);
  expect(screen.queryByText("Approve")).toBeNull();
  await press("Withdraw");
  await waitFor(() => expect(writes).toEqual([["DELETE /approvals/5c1e", null]]), patient);
});
