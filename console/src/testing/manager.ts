import { fireEvent, screen } from "@testing-library/react";
import { onTestFinished, vi } from "vitest";

/** Answers requests, named as "POST /imports", for one test. Returns those that write, with their bodies. */
export function managerAnswers(answers: Record<string, object>): [call: string, body: unknown][] {
  const writes: [string, unknown][] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    const call = `${request.method} ${new URL(request.url).pathname.replace("/api/v1", "")}`;
    if (request.method !== "GET") writes.push([call, JSON.parse((await request.text()) || "null")]);
    const answer = answers[call] ?? { items: [] };
    return answer instanceof Response ? answer.clone() : Response.json(answer);
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  return writes;
}

/** Presses the last thing with this text: a dialog comes after its page. */
export async function press(text: string): Promise<void> {
  const found = (await screen.findAllByText(text)).at(-1) as HTMLElement;
  fireEvent.click(found.closest("button") ?? found);
}

export function type(label: string | RegExp, value: string): void {
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
}
