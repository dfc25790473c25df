import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { RetireCluster } from "../cluster/RetireCluster";
import type { Cluster, Host, Vm } from "../model/types";
import type { Volume } from "../storage/volumes";
import { show } from "../testing/render";
import { ChangeHostCluster, ChangeTemplateCluster, ChangeVmCluster } from "./ChangeCluster";

vi.mock("../api/store", async (original) => {
  const real = await original<typeof import("../api/store")>();
  const clusters = [
    { id: "c1", name: "default", networks: ["business"] },
    { id: "c2", name: "gen2", networks: ["business"] },
  ];
  return { ...real, useLive: () => ({ ...real.useLive(), clusters }) };
});

function listen() {
  const sent: string[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "POST") sent.push(`${request.url.replace(/.*\/v1/, "")} ${(await request.json()).cluster}`);
    const blockers = request.url.includes("/db/") ? [{ text: { en: "db shares a disk.", zh: "有共享磁盘。" } }] : [];
    const other = request.url.includes("/left/") ? "right" : request.url.includes("/right/") ? "left" : undefined;
    const partners = other ? [{ id: other, name: other }] : [];
    if (other && !request.url.includes("withPartners=true"))
      blockers.push({ text: { en: "It is tied.", zh: "有关联。" } });
    return Response.json({ items: [], restarts: true, partners, blockers });
  });
  return sent;
}

const submit = () => fireEvent.submit(document.querySelector("form") as HTMLFormElement);
const thing = (name: string) => ({ id: name, name, displayName: name, clusterId: "c1" });

it("names the blockers, and migrates only the VMs that have none", async () => {
  const sent = listen();
  await show(<ChangeVmCluster things={[thing("web"), thing("db")] as Vm[]} onClose={() => {}} />);
  await screen.findByText("db shares a disk.");
  screen.getByText("VMs that restart once: 1");
  submit();
  await waitFor(() => expect(sent).toEqual(["/vms/web/actions/change-cluster c2"]));
});

it("lets a person name a network that the target has, to accept how it filters", async () => {
  listen();
  const fetched = vi.spyOn(globalThis, "fetch");
  await show(<ChangeVmCluster things={[thing("db")] as Vm[]} onClose={() => {}} />);
  fireEvent.mouseDown(await screen.findByLabelText("In place of network business"));
  fireEvent.click(await screen.findByTitle("business"));
  await waitFor(() =>
    expect(fetched.mock.calls.map(([request]) => (request as Request).url).join()).toContain("business%3Dbusiness"),
  );
});

it("says which guests pause, why others restart, and sends the choice", async () => {
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "POST") sent.push(await request.json());
    const pauses = request.url.includes("/web/") || request.url.includes("guest=pause");
    const whyRestart = pauses ? undefined : { text: { en: "db is large.", zh: "内存较大。" } };
    return Response.json({ items: [], pauses, restarts: !pauses, whyRestart, partners: [], blockers: [] });
  });
  await show(<ChangeVmCluster things={[thing("web"), thing("db")] as Vm[]} onClose={() => {}} />);
  await screen.findByText("db is large.");
  screen.getByText(/do not reboot: 1/);
  fireEvent.mouseDown(screen.getByLabelText("Running guests"));
  fireEvent.click(await screen.findByTitle("Pause, or stay in the cluster"));
  await screen.findByText(/do not reboot: 2/);
  submit();
  await waitFor(() => expect(sent).toMatchObject([{ guest: "pause" }, { guest: "pause" }]));
});

it("begins one task for VMs that are tied together", async () => {
  const sent = listen();
  await show(<ChangeVmCluster things={[thing("left"), thing("right"), thing("web")] as Vm[]} onClose={() => {}} />);
  await screen.findByText("VMs that restart once: 3");
  screen.getByText(/down at the same time/);
  submit();
  await waitFor(() =>
    expect(sent).toEqual(["/vms/left/actions/change-cluster c2", "/vms/web/actions/change-cluster c2"]),
  );
});

it("retires a cluster only once nothing blocks it", async () => {
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "POST") sent.push(await request.json());
    if (request.url.includes("/datastores")) return Response.json({ items: [] });
    const blockers = request.url.includes("keepHosts=true")
      ? []
      : [{ text: { en: "It has the arbiter.", zh: "仲裁。" } }];
    return Response.json({ items: [{ kind: "vm", name: "web", outcome: "restart" }], blockers });
  });
  const old = { id: "c1", name: "default", networks: ["business"] } as unknown as Cluster;
  await show(<RetireCluster things={[old]} onClose={() => {}} />);
  await screen.findByText("It has the arbiter.");
  screen.getByText("Migrate, and restart once (1): web");
  const button = () => screen.getByText("Retire cluster").closest("button");
  expect(button()?.disabled).toBe(true);
  fireEvent.click(screen.getByText(/Only empty it/));
  await waitFor(() => expect(button()?.disabled).toBe(false));
  submit();
  await waitFor(() => expect(sent).toMatchObject([{ to: "c2", keepHosts: true }]));
});

it("gives a template to the other cluster", async () => {
  const sent = listen();
  const image = { ...thing("base"), template: { cluster: "c1" } } as unknown as Volume;
  await show(<ChangeTemplateCluster things={[image]} onClose={() => {}} />);
  await screen.findByText("gen2");
  submit();
  await waitFor(() => expect(sent).toEqual(["/volumes/base/actions/change-cluster c2"]));
});

it("gives a host to the other cluster", async () => {
  const sent = listen();
  await show(<ChangeHostCluster things={[thing("host1")] as unknown as Host[]} onClose={() => {}} />, "zh");
  await screen.findByText("gen2");
  submit();
  await waitFor(() => expect(sent).toEqual(["/hosts/host1/actions/change-cluster c2"]));
});
