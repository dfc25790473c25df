import type { Schemas } from "../api/client";

export type Bmc = NonNullable<Schemas["Host"]["bmc"]>;

export interface TypedBmc {
  kind?: Schemas["BmcKind"] | "auto";
  address?: string;
  port?: number | null;
  username?: string;
  password?: string;
  timeoutSeconds?: number | null;
  outlets?: (Omit<Schemas["NewOutlet"], "port"> & { port?: number | null })[];
}

export const kindNames: Record<string, string> = { redfish: "Redfish", ipmi: "IPMI" };

/** What the form begins with. */
export function typedOf(bmc?: Bmc | null): TypedBmc {
  if (!bmc) return { kind: "auto", outlets: [] };
  const { timeoutMillis, outlets = [], ...rest } = bmc;
  return {
    ...rest,
    port: bmc.port || null,
    timeoutSeconds: timeoutMillis && timeoutMillis / 1000,
    outlets: outlets.map((outlet) => ({ ...outlet, port: outlet.port || null })),
  };
}

/** The manager keeps a BMC whose address is left out, so its password need not be typed again. */
export function isKept(typed: TypedBmc, before?: Bmc | null): boolean {
  const fields = ["kind", "address", "port", "username"] as const;
  return !!before && !typed.password && fields.every((field) => (typed[field] || "") === (before[field] || ""));
}

export function bmcRequest(typed: TypedBmc, before?: Bmc | null): Schemas["NewBmc"] {
  const { kind, address, port, username, password, timeoutSeconds, outlets } = typed;
  const shared = {
    timeoutMillis: timeoutSeconds ? Math.round(timeoutSeconds * 1000) : undefined,
    outlets: outlets?.map((one) => ({ ...one, port: one.port ?? undefined, password: one.password || undefined })),
  };
  if (kind === "pdu") return { kind, ...shared };
  if (isKept(typed, before)) return shared;
  return {
    kind: kind === "auto" ? undefined : kind,
    address,
    port: port ?? undefined,
    username,
    password,
    ...shared,
  };
}
