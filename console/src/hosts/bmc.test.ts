import { describe, expect, it } from "vitest";
import { type Bmc, bmcRequest, typedOf } from "./bmc";

const outlet = { agent: "apc_snmp", address: "192.0.2.7", port: 0, username: "", plug: "4" };
const access = { kind: "redfish", address: "192.0.2.9", port: 443, username: "root" } as const;
const before: Bmc = { ...access, timeoutMillis: 20_000, outlets: [outlet] };

describe("the request for a BMC", () => {
  it("leaves the BMC and all passwords alone when only the time limit is changed", () => {
    expect(bmcRequest({ ...typedOf(before), timeoutSeconds: 45 }, before)).toEqual({
      timeoutMillis: 45_000,
      outlets: [{ ...outlet, port: undefined }],
    });
  });

  it("names the whole BMC with a new password", () => {
    expect(bmcRequest({ ...typedOf(before), password: "new" }, before)).toMatchObject({ ...access, password: "new" });
  });

  it("names neither kind nor port unless the person has", () => {
    const login = { address: "192.0.2.9", username: "root", password: "secret" };
    expect(bmcRequest({ ...typedOf(null), ...login, port: null })).toEqual({ ...login, outlets: [] });
  });
});
