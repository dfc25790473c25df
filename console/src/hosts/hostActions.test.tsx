import { fireEvent, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { adaptHost } from "../api/adapt";
import { client } from "../api/client";
import { show } from "../testing/render";
import { apiHost, apiVm } from "../testing/samples";
import { AddHostDialog } from "./AddHost";
import { MaintenanceDialog, RebootDialog } from "./DrainDialogs";
import { IsolationDialog } from "./IsolationDialog";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const host = adaptHost(apiHost("host2"));
const answer = (data: object) => ({ data, response: new Response() }) as never;
const fate = (name: string) => document.querySelector(`[data-fate="${name}"] strong`)?.textContent;

it.each([
  ["maintenance", MaintenanceDialog, { migrate: "web", cold: "dongle", blocks: "cad" }],
  ["a reboot", RebootDialog, { migrate: "web", freeze: "dongle, cad" }],
])("%s names what becomes of each VM", async (_, Dialog, fates) => {
  const items = [
    apiVm("web", "host2"),
    apiVm("dongle", "host2", { liveMigration: false }),
    apiVm("cad", "host2", { devices: [{ label: "gpu" }] }),
  ];
  vi.spyOn(client, "GET").mockResolvedValue(answer({ id: host.clusterId, shutdownPolicy: "conditional", items }));
  await show(<Dialog things={[host]} onClose={() => {}} />);
  await screen.findByText(/dongle/);
  for (const [name, vms] of Object.entries(fates)) expect(fate(name)).toBe(vms);
});

it("an isolation is confirmed only with a reason and the host's name", async () => {
  const post = vi.spyOn(client, "POST").mockResolvedValue(answer({}));
  await show(<IsolationDialog things={[host]} onClose={() => {}} />);
  const submit = (name: string) => {
    fireEvent.change(screen.getByLabelText("How did you make sure?"), { target: { value: "pulled both cords" } });
    fireEvent.change(screen.getByLabelText("Name of the host"), { target: { value: name } });
    fireEvent.submit(document.querySelector("form") as HTMLFormElement);
  };
  submit("host1");
  await screen.findByText("Type host2.");
  expect(post).not.toHaveBeenCalled();
  submit("host2");
  await vi.waitFor(() => expect(post).toHaveBeenCalled(), 15_000);
  expect(post.mock.calls[0]?.[1]).toEqual({
    params: { path: { host: host.id } },
    body: { host: "host2", reason: "pulled both cords" },
  });
});

it("the dialog that adds a host tells of the one that has joined since, and of no other", async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true, toFake: ["setInterval", "clearInterval"] });
  const get = vi.spyOn(client, "GET").mockResolvedValue(answer({ items: [apiHost("host1")] }));
  await show(<AddHostDialog things={[{ name: "default" } as never]} onClose={() => {}} />);
  await vi.waitFor(() => expect(get).toHaveResolved());
  await new Promise((resolve) => setTimeout(resolve));
  get.mockResolvedValue(answer({ items: [apiHost("host1"), apiHost("host2")] }));
  vi.advanceTimersByTime(3000);
  await screen.findByText("host2 has joined.");
  expect(screen.queryByText("host1 has joined.")).toBeNull();
});
