import { afterEach, expect, it, vi } from "vitest";
import { client } from "../api/client";
import type { ApplianceVm } from "../storage/appliance";
import { send } from "../storage/upload";
import { takeVm, type Wanted } from "./takeVm";

vi.mock("../storage/upload", async (real) => ({ ...(await real<object>()), send: vi.fn() }));
afterEach(() => vi.restoreAllMocks());

const source: ApplianceVm = {
  name: "db",
  described: true,
  cpuCores: 2,
  memoryBytes: 2 ** 30,
  hardware: { firmware: "uefi", tpm: true },
  cards: [{ network: "VM Network", mac: "00:50:56:01:02:03" }],
  disks: [
    { file: "", sizeBytes: 2 ** 22, pieces: [], query: "" },
    { file: "db.vmdk", sizeBytes: 2 ** 20, pieces: [{ file: "db.vmdk", offset: 0, length: 3 }], query: "checksum=ab" },
  ],
  notes: [],
};
const wanted: Wanted = {
  name: "账务",
  cluster: "lab",
  datastore: "nfs",
  networks: ["business"],
  cpuCores: 2,
  memoryBytes: 2 ** 30,
  firmware: "uefi",
  keepMacs: true,
};
const take = (changes: Partial<Wanted> = {}) =>
  takeVm(
    [new File(["abc"], "db.vmdk")],
    source,
    { ...wanted, ...changes },
    { onProgress() {}, signal: new AbortController().signal },
  );
const manager = () =>
  vi.spyOn(client, "POST").mockResolvedValue({
    data: { id: "v1", name: "vm-1", volumes: ["vm-1-disk0", "vm-1-disk1-2"] },
    response: new Response(),
  } as never);

it("the VM is checked first, and gets the names that the manager has found", async () => {
  const post = manager();
  await take();
  const vm = {
    name: "vm-1",
    displayName: "账务",
    disks: [{ sizeBytes: 2 ** 22 }, { volume: "v1" }],
    nics: [{ network: "business", mac: "00:50:56:01:02:03" }],
    hardware: { tpm: true },
  };
  expect(post.mock.calls).toMatchObject([
    ["/vms/preview", { body: { displayName: "账务" } }],
    ["/volumes", { body: { name: "vm-1-disk1-2", sizeBytes: 3 } }],
    ["/vms", { body: vm }],
  ]);
  expect(vi.mocked(send).mock.lastCall?.slice(0, 2)).toEqual(["v1", "checksum=ab"]);
});

it("a VM that would be refused sends nothing", async () => {
  const post = manager().mockResolvedValueOnce({
    error: { detail: "The name is taken" },
    response: new Response(null, { status: 409 }),
  } as never);
  await expect(take()).rejects.toThrow("The name is taken");
  expect(post).toHaveBeenCalledOnce();
});

it("addresses and the TPM stay behind when the person says so", async () => {
  const post = manager();
  await take({ keepMacs: false, firmware: "bios" });
  expect(JSON.stringify(post.mock.lastCall)).not.toMatch(/mac|tpm/);
});

it("a file that gets drivers is sent after a host has said yes, and the manager makes the VM", async () => {
  const post = manager();
  await take({ installDrivers: true, virtioWin: "iso" });
  expect(post.mock.calls).toMatchObject([
    ["/imports/drivers/preview", { body: { datastore: "nfs", virtioWin: "iso" } }],
    ["/vms/preview", {}],
    ["/volumes", {}],
    ["/imports/uploaded", { body: { virtioWin: "iso" } }],
  ]);
});

it("a read-only disk stays so, and the firmware's state comes only with the same firmware", async () => {
  const disk = source.disks[1] as ApplianceVm["disks"][number];
  const own = { ...source, disks: [{ ...disk, readOnly: true }], firmware: { ...disk } };
  const takeOwn = (firmware: Wanted["firmware"]) =>
    takeVm(
      [new File(["abc"], "db.vmdk")],
      own,
      { ...wanted, firmware },
      { onProgress() {}, signal: new AbortController().signal },
    );
  const post = manager();
  await takeOwn("uefi");
  const body = { disks: [{ readOnly: true }], firmwareVolume: "v1", takeFirmwareVolume: true };
  expect(post.mock.lastCall).toMatchObject(["/vms", { body }]);
  await takeOwn("secure-boot");
  expect(JSON.stringify(post.mock.lastCall)).not.toMatch(/firmwareVolume/);
});

it.each([true, false])(
  "the BIOS UUID goes with the MAC addresses (%s), and an adapter keeps its model",
  async (keepMacs) => {
    const post = manager();
    const ofKvm: ApplianceVm = {
      ...source,
      disks: [],
      cards: [{ network: "vmbr0", model: "rtl8139" }],
      settings: { biosUuid: "0a1b" },
    };
    await takeVm([], ofKvm, { ...wanted, keepMacs }, { onProgress() {}, signal: new AbortController().signal });
    const sent = JSON.stringify(post.mock.calls.at(-1));
    expect(sent).toContain('"model":"rtl8139"');
    expect(sent.includes('"biosUuid":"0a1b"')).toBe(keepMacs);
  },
);
