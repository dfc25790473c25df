import { fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { show } from "../testing/render";
import { StopButtons } from "./Shutdown";

afterEach(() => vi.unstubAllGlobals());

it.each([
  ["Shut down", { force: false, kill: false }],
  ["Power off", { force: true }],
])("%s asks the person first, and says whether to kill", async (button, body) => {
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/actions/stop")) sent.push(await request.json());
    return Response.json({});
  });
  await show(<StopButtons name="web1" disabled={false} onStop={(how) => how("web1")} />);
  fireEvent.click(screen.getByText(button));
  const confirm = await screen.findByText("OK");
  expect(sent).toEqual([]);
  fireEvent.click(confirm);
  await waitFor(() => expect(sent).toEqual([body]));
});
