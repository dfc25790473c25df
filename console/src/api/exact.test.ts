import { expect, it, vi } from "vitest";
import { choose } from "../app/preferences";
import { client } from "./client";

const params = { path: { vm: "web1" } };
const disk = { datastore: "files", sizeBytes: 1 };
const odd = { ...disk, colour: "red" };

/** Never called: the type check fails when one of these requests passes it. */
void (() => {
  // @ts-expect-error: in the call
  client.POST("/vms/{vm}/disks", { params, body: { ...disk, colour: "red" } });
  // @ts-expect-error: from a variable
  client.POST("/vms/{vm}/disks", { params, body: odd });
  // @ts-expect-error: in a list
  client.POST("/vms", { body: { name: "web1", disks: [odd] } });
  // @ts-expect-error: spread under a condition
  client.PATCH("/vms/{vm}", { params, body: { hardware: { tpm: true, ...(disk ? { colour: "red" } : {}) } } });
  // @ts-expect-error: the operation takes no body
  client.DELETE("/vms/{vm}", { params, body: disk });
});

it("asks for refusals in the console's language", async () => {
  const fetched = vi.fn(async (_: Request) => Response.json({}));
  vi.stubGlobal("fetch", fetched);
  choose({ locale: "zh" });
  await client.POST("/vms/{vm}/disks", { params, body: disk });
  expect(fetched.mock.calls[0]?.[0].headers.get("Accept-Language")).toBe("zh");
});
