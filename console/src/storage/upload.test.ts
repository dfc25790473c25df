import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { send } from "./upload";

type Answer = [status: number, body?: object];
const lost: Answer = [0];
const ready: Answer = [200, { id: "v1", stage: "ready" }];
const held = (offset: number): Answer => [200, { offset }];
const refused = (code: string, status = 409): Answer => [status, { code, detail: code }];

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "Date"] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Sends ten bytes to a manager that gives these answers in turn, and the last one for ever. */
async function upload(toPuts: Answer[], toOthers: Answer[], { putMillis = 0, abortAfterMillis = -1 } = {}) {
  const next = (answers: Answer[]) => (answers.length > 1 ? answers.shift() : answers[0]) as Answer;
  const puts: string[] = [];
  const shares: number[] = [];
  vi.stubGlobal(
    "XMLHttpRequest",
    class {
      upload = {};
      url = "";
      onload() {}
      onerror() {}
      abort() {}
      setRequestHeader() {}
      open(_: string, url: string) {
        this.url = url;
      }
      send(body: Blob) {
        puts.push(`${this.url.split("?")[1]} +${body.size}`);
        const [status, response] = next(toPuts);
        Object.assign(this, { status, response });
        setTimeout(() => (status ? this.onload() : this.onerror()), putMillis);
      }
    },
  );
  vi.stubGlobal("fetch", async () => {
    const [status, body] = next(toOthers);
    if (!status) throw new TypeError("Failed to fetch");
    return Response.json(body ?? {}, { status });
  });
  const cancel = new AbortController();
  if (abortAfterMillis >= 0) setTimeout(() => cancel.abort(new Error("cancelled")), abortAfterMillis);
  const began = Date.now();
  let outcome: string | undefined;
  send("v1", "format=raw", new Blob(["0123456789"]), {
    onProgress: (share) => shares.push(share),
    signal: cancel.signal,
  }).then(
    (volume) => (outcome = volume.stage),
    (problem) => (outcome = problem.message),
  );
  while (outcome === undefined && Date.now() - began < 10 * putMillis + 600_000)
    await vi.advanceTimersToNextTimerAsync();
  return { outcome, puts, shares, millis: Date.now() - began };
}

it.each([lost, [502], refused("not-leader", 503), [504], refused("upload-broke-off"), refused("volume-no-host")])(
  "after %s %j the rest is sent with the same query, and the progress goes on from there",
  async (...broken) => {
    expect(await upload([broken as Answer, ready], [held(4)])).toMatchObject({
      outcome: "ready",
      puts: ["format=raw&offset=0 +10", "format=raw&offset=4 +6"],
      shares: [0, 0.4],
    });
  },
);

it("a request that the browser has repeated by itself, with an old offset, is resumed", async () => {
  const { outcome, puts } = await upload([lost, [400, { field: "offset" }], ready], [held(4), held(7)]);
  expect([outcome, puts[2]]).toEqual(["ready", "format=raw&offset=7 +3"]);
});

it("the question is repeated while the manager is away, and a whole file is finished with an empty body", async () => {
  const { outcome, puts } = await upload([lost, ready], [lost, refused("not-leader", 503), held(10)]);
  expect([outcome, puts[1], puts.length]).toEqual(["ready", "format=raw&offset=10 +0", 2]);
});

it("an upload whose answer was lost has succeeded, unless the volume is being deleted", async () => {
  const done = refused("volume-done");
  expect(await upload([lost], [done, ready])).toMatchObject({ outcome: "ready", shares: [0, 1] });
  expect((await upload([lost, done], [held(10), done, ready])).outcome).toBe("ready");
  expect((await upload([lost], [done, [200, { stage: "deleting" }]])).outcome).toMatch(/was deleted/);
});

it.each(["file-cut-off", "volume-done"])("the refusal %s of a first attempt is final", async (code) => {
  expect(await upload([refused(code)], [held(0)])).toMatchObject({ outcome: code, puts: { length: 1 } });
});

it("it gives up after minutes without progress, with the manager's reason if there is one", async () => {
  const away = await upload([lost], [lost]);
  expect(away.outcome).toMatch(/broke off/);
  expect(away.millis).toBeGreaterThan(240_000);
  expect((await upload([refused("volume-no-host")], [held(0)])).outcome).toBe("volume-no-host");
});

it("neither progress nor a long attempt uses the patience up", async () => {
  const outages = [2, 4, 6].flatMap((offset) => [...Array<Answer>(15).fill(lost), held(offset)]);
  expect((await upload([lost, lost, lost, ready], outages, { putMillis: 3_600_000 })).outcome).toBe("ready");
});

it("a person can cancel while it waits", async () => {
  expect(await upload([lost], [lost], { abortAfterMillis: 500 })).toMatchObject({ outcome: "cancelled", millis: 500 });
});
