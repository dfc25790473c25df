import { expect, it, vi } from "vitest";
import { client } from "../api/client";
import { makeClone, makeTemplate } from "./CloneVm";
import { cloudInit, guestRequest } from "./GuestFields";

it("a guest gets the address that was typed, and else none", () => {
  const guest = { user: "admin", sshKey: "ssh-ed25519 AAAA" };
  expect(cloudInit({ ...guest, address: " " })).toEqual({ user: "admin", sshKeys: [guest.sshKey] });
  expect(cloudInit({ ...guest, address: "192.0.2.9/24", nameServers: "192.0.2.1, 192.0.2.2" }).network).toEqual({
    address: "192.0.2.9/24",
    nameServers: ["192.0.2.1", "192.0.2.2"],
  });
});

it("a guest is left as it is unless a way is chosen, and a password is sent as it was typed", () => {
  const typed = { hostName: "desk7", domain: " ", adminPassword: " a b " };
  expect(guestRequest({ ...typed, way: "none" })).toEqual({});
  expect(guestRequest({ ...typed, way: "customize" })).toEqual({
    customization: { hostName: "desk7", adminPassword: " a b " },
  });
});

it("a template is made of the whole VM, on the datastore of its first disk", async () => {
  const answer = (data: unknown) => ({ data, response: new Response() }) as never;
  const disks = [{ datastore: { id: "d1" }, volume: "web1-disk0" }, { volume: "web1-seed" }];
  vi.spyOn(client, "GET").mockResolvedValue(answer({ cluster: { id: "c1" }, disks }));
  const post = vi.spyOn(client, "POST").mockResolvedValue(answer({}));
  await makeTemplate("web1", "web-2026");
  expect(post).toHaveBeenCalledWith("/volumes", {
    body: { cluster: "c1", datastore: "d1", displayName: "web-2026", templateOf: "web1" },
  });
  vi.restoreAllMocks();
});

it("a clone gets its own host name and user-data only if that is asked for", async () => {
  const post = vi.spyOn(client, "POST").mockResolvedValue({ data: {}, response: new Response() } as never);
  const web1 = { id: "web1", clusterId: "c1" };
  const clone = { displayName: "web2", cluster: "c1", copyOf: "web1" };
  const guest = { hostName: "web2.example.com", userData: "#cloud-config\n" };
  await makeClone(web1, { displayName: "web2", way: "cloudInit", user: "admin", ...guest });
  expect(post).toHaveBeenLastCalledWith("/vms", { body: { ...clone, cloudInit: guest } });
  await makeClone(web1, { displayName: "web2", ...guest });
  expect(post).toHaveBeenLastCalledWith("/vms", { body: { ...clone } });
  await makeClone(web1, { displayName: "web2", newTpm: true });
  expect(post).toHaveBeenLastCalledWith("/vms", { body: { ...clone, tpmState: "new" } });
  vi.restoreAllMocks();
});
