import { useEffect, useState } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, vi } from "vitest";
import { apiSnapshot, at, text } from "../testing/samples";
import { startSession } from "./session";
import { useLive } from "./store";

/** As a table does, it changes its own state after each new row. */
function Count() {
  const { events } = useLive();
  const [count, setCount] = useState(0);
  useEffect(() => setCount(events.length), [events]);
  return count;
}

it("draws a burst of events without React's error 185", async () => {
  const stream = Object.assign(new EventTarget(), { close() {} });
  // biome-ignore lint/complexity/useArrowFunction: it is called with new
  vi.stubGlobal("EventSource", function () {
    return stream;
  });
  vi.stubGlobal("fetch", () => new Promise(() => undefined));
  vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", false);
  const send = (kind: string, data: object) =>
    stream.dispatchEvent(new MessageEvent(kind, { data: JSON.stringify(data) }));
  const page = document.createElement("div");
  const root = createRoot(page);
  root.render(<Count />);
  const end = startSession();
  try {
    const event = (id: number) => ({ id, at: at(id), severity: "info", ...text("It runs.", "正在运行。") });
    send("snapshot", { ...apiSnapshot(), events: [event(0)] });
    await expect.poll(() => page.textContent, { timeout: 15_000 }).toBe("1");
    for (let id = 1; id < 200; id++) {
      send("timeline", event(id));
      // Between two messages a browser runs microtasks, but not always React's other work.
      await Promise.resolve();
    }
    await expect.poll(() => page.textContent, { timeout: 15_000 }).toBe("200");
  } finally {
    end();
    root.unmount();
  }
});
