import { screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { FormDialog } from "../common/FormDialog";
import { press } from "../testing/manager";
import { show } from "../testing/render";
import { client, unwrap } from "./client";

afterEach(() => vi.unstubAllGlobals());

/** The keys that arrive. The first answers are lost. */
function managerLoses(count: number) {
  const keys: (string | null)[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (keys.push(request.headers.get("Idempotency-Key")) <= count)
      throw new DOMException("signal timed out", "TimeoutError");
    return Response.json({ name: "twin" });
  });
  return keys;
}

const create = async (name = "twin") => unwrap("vm", await client.POST("/vms", { body: { name, copyOf: "web" } }));

it("repeats the key after a lost answer, but not for other content or in another dialog", async () => {
  const keys = managerLoses(4);
  let name = "twin";
  const save = async () => (await create(name)).name;
  const dialog = (
    <FormDialog title="New" okText="Go" save={save} onClose={() => undefined}>
      {null}
    </FormDialog>
  );
  const go = async (count: number) => {
    await press("Go");
    await waitFor(() => expect(keys).toHaveLength(count));
    await screen.findByText(/管理节点未应答/);
  };
  const first = await show(dialog, "zh");
  await go(1);
  await go(2);
  name = "other";
  await go(3);
  first.unmount();
  name = "twin";
  await show(dialog, "zh");
  await go(4);

  expect(keys[0]).toBeTruthy();
  expect(keys[1]).toBe(keys[0]);
  expect(new Set(keys).size).toBe(3);
});

it("sends one request for a double click, and another for a later click", async () => {
  const keys = managerLoses(0);
  expect(await Promise.all([create(), create()])).toEqual([{ name: "twin" }, { name: "twin" }]);
  expect(keys).toHaveLength(1);
  await create();
  expect(new Set(keys).size).toBe(2);
});

it("gives each viewer of a screen a ticket of its own", async () => {
  const keys = managerLoses(0);
  await Promise.all([1, 2].map(() => client.POST("/vms/{vm}/screen", { params: { path: { vm: "web" } } })));
  expect(keys).toHaveLength(2);
});
