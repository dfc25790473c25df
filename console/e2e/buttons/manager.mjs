// The manager's API, with which a trial prepares its scene and checks what a press has done.
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { request } from "playwright-core";

const lookMillis = 200;

export async function managerAt({ base, token, folder, limitMillis }) {
  const extraHTTPHeaders = { Authorization: `Bearer ${token}` };
  const http = await request.newContext({ ignoreHTTPSErrors: true, extraHTTPHeaders, timeout: limitMillis });
  const ask = (method, path, data) => http.fetch(`${base}/api/v1${path}`, { method, data, maxRetries: 1 });
  const send = (method) => async (path, data) => {
    const answer = await ask(method, path, data);
    const text = await answer.text();
    assert.ok(answer.ok(), `${method} ${path}: ${text}`);
    return text ? JSON.parse(text) : undefined;
  };
  const manager = {
    ask,
    get: send("GET"),
    post: send("POST"),
    put: send("PUT"),
    patch: send("PATCH"),
    delete: send("DELETE"),
    /** Asks until the answer fits, and returns it. A refusal counts as an answer. */
    async until(path, fits, data) {
      for (const end = Date.now() + limitMillis; ; await pause(lookMillis)) {
        const answer = await (await ask(data ? "POST" : "GET", path, data)).json();
        if (fits(answer)) return answer;
        assert.ok(Date.now() < end, `${path} never fitted ${fits}: ${JSON.stringify(answer).slice(0, 1500)}`);
      }
    },
    gone: (path) => manager.until(path, (answer) => answer.status === 404),
    vmIs: (name, state) => manager.until(`/vms/${name}`, (vm) => vm.state === state),
    volumeIsReady: (name) => manager.until(`/volumes/${name}`, (volume) => volume.stage === "ready"),
    disksAreReady: (vm) =>
      manager.until("/volumes", ({ items }) =>
        items.some(({ stage, vms }) => stage === "ready" && vms.some(({ name }) => name === vm)),
      ),
    /** A directory that every host has. */
    directory(name) {
      mkdirSync(join(folder, name), { recursive: true });
      return join(folder, name);
    },
    /** Waits until every host holds its lease there. */
    datastoreIsReady: (name) =>
      manager.until(`/datastores/${name}`, ({ hosts }) => hosts.length && hosts.every(({ state }) => state === "ok")),
    async addDatastore(name) {
      await manager.post("/datastores", { name, sharedPath: { path: manager.directory(name) } });
      await manager.datastoreIsReady(name);
    },
    /** A VM with an empty disk in the datastore "files". */
    addVm: (name, more) =>
      manager.post("/vms", {
        name,
        cpuCores: 1,
        memoryBytes: 64 << 20,
        disks: [{ datastore: "files", sizeBytes: 16 << 20 }],
        ...more,
      }),
    async start(name) {
      await manager.post(`/vms/${name}/actions/start`, {});
      return manager.vmIs(name, "running");
    },
    async powerOff(name) {
      await manager.post(`/vms/${name}/actions/stop`, { force: true });
      await manager.vmIs(name, "stopped");
    },
  };
  return manager;
}

/** Gives the bytes of a disk a boot record, whose program halts. */
export function bootable(disk) {
  disk.write("f4ebfd", 0, "hex");
  disk.write("55aa", 510, "hex");
  return disk;
}
