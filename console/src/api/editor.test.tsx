import { screen, waitFor } from "@testing-library/react";
import { useState } from "react";
import { expect, it, onTestFinished, vi } from "vitest";
import { FormDialog } from "../common/FormDialog";
import { managerAnswers, press } from "../testing/manager";
import { show } from "../testing/render";
import { client, succeed } from "./client";

const patient = { timeout: 60_000 };
const write = async () =>
  void succeed("vm", await client.PATCH("/vms/{vm}", { params: { path: { vm: "web" } }, body: {} }));

function Page() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Edit
      </button>
      {isOpen ? (
        <FormDialog title="Web" okText="Go" save={write} onClose={() => setOpen(false)}>
          <p>A field</p>
        </FormDialog>
      ) : null}
    </>
  );
}

it("a write tells for how long its dialog has been open", patient, async () => {
  const writes = managerAnswers({});
  const fetched = vi.spyOn(globalThis, "fetch");
  const real = performance.now.bind(performance);
  let skipped = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => real() + skipped);
  onTestFinished(() => clock.mockRestore());
  await show(<Page />);
  await write();
  skipped += 5_000_000;
  await press("Edit");
  skipped += 1_000_000;
  await press("A field");
  await press("Go");
  await waitFor(() => expect(writes).toHaveLength(2), patient);

  const [tab, ofDialog] = fetched.mock.calls
    .map(([request]) => (request as Request).headers.get("Holdfast-Editor"))
    .filter(Boolean);
  expect(ofDialog).toMatch(new RegExp(`^${tab} 10\\d{5}$`));
});

it.each([
  ["form-too-old", "begins anew once the person has read that", 5],
  ["changed-meanwhile", "stays as old as it is", 1005],
])("a dialog that is refused as %s %s", patient, async (code, _, seconds) => {
  managerAnswers({ "PATCH /vms/web": Response.json({ code, detail: "Nothing was saved" }, { status: 409 }) });
  const fetched = vi.spyOn(globalThis, "fetch");
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const ages = () =>
    fetched.mock.calls.flatMap(([request]) => (request as Request).headers.get("Holdfast-Editor")?.split(" ")[1] ?? []);
  const sendAfter = async (millis: number) => {
    const before = ages().length;
    now += millis;
    await press("Go");
    await waitFor(() => expect(ages()).toHaveLength(before + 1), patient);
    await screen.findByText("Nothing was saved", {}, patient);
    await waitFor(() => expect(document.querySelector(".ant-btn-loading")).toBeNull(), patient);
  };
  await show(<Page />);
  await press("Edit");

  await sendAfter(1_000_000);
  // A double click.
  await sendAfter(0);
  await sendAfter(5000);
  expect(ages()).toEqual(["1000000", "1000000", `${seconds}000`]);
});

/** Files that edit outside a dialog, and why they undo nobody's work. */
const withoutDialog: Record<string, string> = {
  "access/CertificateForm.tsx": "installs the files that are given, and reads nothing before",
  "access/SecondFactorForm.tsx": "the person's own",
  "access/folders.ts": "sends what a dialog gives it",
  "access/identity.ts": "the person's own",
  "cluster/ClusterHa.tsx": "one value, at a click",
  "cluster/clusterActions.tsx": "one value, at a click",
  "folders/FolderRoles.tsx": "reads the roles anew, and adds or removes one",
  "hosts/hostActions.tsx": "one value, at a click",
  "network/PolicyPage.tsx": "sends only the rows that were chosen",
  "pages/HaTab.tsx": "its form begins anew when the schedule changes",
  "readiness/BalancePage.tsx": "one value, at a click",
  "vms/useVmDetail.ts": "sends what a dialog gives it",
};

it("every edit is made in a dialog, or sends only what has changed", () => {
  const sources = import.meta.glob<string>(["../**/*.{ts,tsx}", "!../**/*.{test,d}.*"], {
    eager: true,
    query: "?raw",
    import: "default",
  });
  const unguarded = Object.entries(sources)
    .filter(([, text]) => /\.(PUT|PATCH)\(|\bchange(Vm|Folder|Volume)\(/.test(text))
    .filter(([, text]) => !/<(\w*Dialog|Modal|Action|Ask)\b|\b(changedOf|requireUnchanged)[(<]/.test(text))
    .map(([path]) => path.replace("../", ""));
  expect(unguarded.sort()).toEqual(Object.keys(withoutDialog).sort());
});
