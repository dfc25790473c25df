import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { managerAnswers, press, type } from "../testing/manager";
import { show } from "../testing/render";
import { reference, text } from "../testing/samples";
import { ImportJobs } from "./ImportJobs";
import { VsphereVms } from "./VsphereVms";

vi.mock("../api/store", async (real) => ({
  ...(await real<object>()),
  useLive: () => ({ isKnown: true, clusters: [] }),
}));

const login = { url: "https://vc", user: "u", password: "p", thumbprint: "" };
const cluster = reference("lab");
const estimate = { millis: 7_200_000, bytesPerSecond: 50 << 20, measured: true };

it("a start at once takes a VM that runs, a shared directory and no drivers, and asks first", async () => {
  const vms = [{ id: "vm-1", name: "shop", off: false, notes: [text("A new TPM", "新的 TPM")], estimate }];
  const writes = managerAnswers({
    "POST /vsphere/vms/preview": { items: vms },
    "GET /datastores": {
      items: [
        { id: "san", name: "san", cluster, san: {} },
        { id: "nfs", name: "nfs", cluster, sharedPath: {} },
      ],
    },
  });
  await show(<VsphereVms login={login} vms={vms} />);
  fireEvent.mouseDown(screen.getByRole("combobox"));
  await press("shop");
  expect(writes).toEqual([]);

  await press("Start at once");
  await press("shop");
  fireEvent.mouseDown(await screen.findByLabelText("Datastore"));
  for (const shown of ["A new TPM", /will take about 2 h/]) expect(screen.getByText(shown)).toBeTruthy();
  expect(screen.queryAllByText("san")).toEqual([]);
  expect(screen.queryByText("Install virtio drivers")).toBeNull();
  await press("Import");
  await screen.findByText(/never powered off by force.*Keep the original off/);
  expect(writes).toEqual([["POST /vsphere/vms/preview", { ...login, vm: "vm-1", startAtOnce: true, estimate: true }]]);
  await press("Start at once");
  await waitFor(() => expect(writes[1]).toMatchObject(["POST /imports", { startAtOnce: true, datastore: "nfs" }]));
});

const jobs = (step: string) => ({
  "GET /imports": { items: [{ name: "shop", state: "running", step, percent: 5, note: text("Held up", "受阻") }] },
});

it.each([
  ["shutdown", "Shutting the original down", false],
  ["copy-behind", "Copying behind the guest", true],
])("the step %s shows with its note, and says whether it is too late to cancel", async (step, words, isTooLate) => {
  managerAnswers(jobs(step));
  await show(<ImportJobs />);
  const row = within((await screen.findByText(words)).closest("tr") as HTMLElement);
  expect(row.getByText("Held up")).toBeTruthy();
  expect(row.getByText("Cancel").closest("button")?.disabled).toBe(isTooLate);
});

it("a resume sends a whole login or none, and vouches only when told to", async () => {
  const writes = managerAnswers(jobs("copy"));
  const resume = "POST /imports/shop/actions/resume";
  await show(<ImportJobs />);
  await press("Resume");
  await press("The original was started, but its disks are unchanged");
  await press("Resume");
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
  expect(writes.splice(0)).toEqual([[resume, { unchanged: true }]]);

  await press("Resume");
  type("Password", "p");
  await waitFor(() => expect(screen.getByLabelText("Server").getAttribute("aria-required")).toBe("true"));
  type("Server", "vc");
  type("User", "u");
  await press("Resume");
  await waitFor(() => expect(writes).toEqual([[resume, { ...login, unchanged: false }]]));
});
