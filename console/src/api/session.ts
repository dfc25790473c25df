import { instant } from "./adapt";
import { apiBase, client } from "./client";
import { observeServerTime } from "./clock";
import { connection } from "./connection";
import { mostHosts, mostVms, store, streamKinds } from "./store";
import { EventStream, type StreamMessage } from "./stream";

// Keeps the page fed: one event stream, and a poll of the status that proves the manager alive. The stream alone can't:
// a peer that lost its power closes nothing, and the browser would wait for ever.

const pollMillis = 2000;
const frameMillis = 16;

/** Tells that the manager answers only what everybody may know: the session has ended. */
export let whenStranger: () => void = () => undefined;

export function onStranger(act: () => void): void {
  whenStranger = act;
}

export function startSession(): () => void {
  const waiting: StreamMessage[] = [];

  /**
   * Draws once for many messages: a large cluster at least once a second. React takes a burst of 50 single updates for
   * an endless loop, and throws its error 185.
   */
  function take(message: StreamMessage): void {
    const vms = store.read().areVmsLeftOut ? Number.POSITIVE_INFINITY : store.read().vms.length;
    if (waiting.push(message) > 1) return;
    setTimeout(draw, Math.min(1000, Math.max(frameMillis, vms / 4)));
  }

  function draw(): void {
    for (const message of waiting.splice(0)) if (!isEnded) store.apply(message);
  }

  const stream = new EventStream({
    url: `${apiBase}/events/stream?mostVms=${mostVms}&mostHosts=${mostHosts}&countProtected=false`,
    kinds: streamKinds,
    monitor: connection,
    onMessage: take,
  });
  let isEnded = false;
  let managerStart = "";
  let failures = 0;

  async function poll(): Promise<void> {
    try {
      const { data } = await client.GET("/status", { params: { query: { countProtected: false } } });
      if (isEnded || !data) throw new Error("no status");
      if (!data.hosts) return whenStranger();
      observeServerTime(instant(data.now) ?? Number.NaN);
      // The manager was away, or is another process: a stream that survived this may be a dead connection.
      const isOther = managerStart !== "" && managerStart !== data.startedAt;
      if (isOther || failures >= 2) stream.start();
      managerStart = data.startedAt;
      failures = 0;
      store.apply({ id: "", kind: "status", data });
    } catch {
      failures++;
    }
  }

  // The stream begins with the status.
  stream.start();
  const timer = setInterval(poll, pollMillis);
  reconnect = () => {
    stream.start();
    void poll();
  };
  return () => {
    isEnded = true;
    clearInterval(timer);
    stream.stop();
  };
}

/** What the "reconnect now" button does. */
export let reconnect: () => void = () => undefined;
