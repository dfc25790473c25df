import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { adaptVm } from "../api/adapt";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { apiVm } from "../testing/samples";
import { CopyDialog, ExecDialog, PasswordDialog } from "./RescueDialogs";

const vm = adaptVm(apiVm("web", "host1"));
const props = { things: [vm], onClose: () => {} };
const guest = `/vms/${vm.id}/guest`;

it("runs a program, and shows its output as text", async () => {
  const writes = managerAnswers({
    [`POST ${guest}/processes`]: { id: 7, exited: false },
    [`GET ${guest}/processes/7`]: { id: 7, exited: true, exitCode: 3, output: "<b>full</b>", errors: "" },
  });
  await show(<ExecDialog {...props} />);
  type("Program", "/bin/df");
  type(/Arguments/, "-h\n/my disk\n");
  await press("Run");
  await screen.findByText("<b>full</b>");
  await screen.findByText(/the code 3/);
  expect(writes).toEqual([[`POST ${guest}/processes`, { command: ["/bin/df", "-h", "/my disk"] }]]);
});

it("sends a file as bytes", async () => {
  managerAnswers({});
  await show(<CopyDialog {...props} />);
  const sent: Request[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    sent.push(request);
    return new Response(null, { status: 204 });
  });
  type("Path in the guest", "/etc/a b");
  fireEvent.change(screen.getByLabelText("File"), { target: { files: [new Blob(["7"])] } });
  await press("Copy into the guest");
  await waitFor(() => expect(sent[0]?.url).toContain(`${guest}/content?path=%2Fetc%2Fa%20b`));
  expect(sent[0]?.headers.get("Content-Type")).toBe("application/octet-stream");
});

it("sets a password", async () => {
  const writes = managerAnswers({});
  await show(<PasswordDialog {...props} />);
  type("User", "root");
  type("New password", "correct horse");
  await press("Save");
  await waitFor(() => expect(writes).toEqual([[`PUT ${guest}/password`, { user: "root", password: "correct horse" }]]));
});
