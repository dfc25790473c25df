import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { EncryptionPage } from "../encryption/EncryptionPage";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { ActiveAlarms } from "./ActiveAlarms";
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

it("the page of encryption lets the second person confirm the first one's key", patient, async () => {
  const keys = { state: "off", provider: "built-in", keys: 0, lockedKeys: 0, neededRecoveryKeys: [], encryptedVms: 0 };
  const writes = managerAnswers({ "GET /approvals": { items: [waiting] }, "GET /encryption": keys });
  await show(<EncryptionPage />);
  await screen.findByText(waiting.text.en);
  await press("Approve");
  fireEvent.change(screen.getByLabelText("Recovery key", { selector: "textarea" }), {
    target: { value: "HFRK1-AAAA" },
  });
  await press("Approve");
  const approval = ["POST /approvals/5c1e/actions/approve", { recoveryKey: "HFRK1-AAAA" }];
  await waitFor(() => expect(writes).toEqual([approval]), patient);
});

it("the alarm of a request has the button that approves it", patient, async () => {
  const alarm = { id: "c1/ALARM_SECOND_PERSON/subject", severity: "warning", since: waiting.at, text: waiting.text };
  const writes = managerAnswers({
    "GET /approvals": { items: [{ ...waiting, needsRecoveryKey: false }] },
    "GET /alarm-overview": { items: [alarm], total: 1 },
  });
  await show(<ActiveAlarms />);
  await screen.findByText(waiting.text.en);
  await press("Approve");
  await press("Approve");
  await waitFor(() => expect(writes.map(([call]) => call)).toEqual(["POST /approvals/5c1e/actions/approve"]), patient);
});
