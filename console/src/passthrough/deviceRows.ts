import type { Schemas } from "../api/client";

export type DeviceRow = Schemas["VmDevice"] & { key: number; isLeaving?: boolean };

/** What a VM has now, and then what its next start adds. A label may stand several times. */
export function deviceRows(present: readonly Schemas["VmDevice"][], wanted: readonly string[]): DeviceRow[] {
  const coming = [...wanted];
  const rows = present.map((device) => {
    const at = coming.indexOf(device.label);
    if (at >= 0) coming.splice(at, 1);
    return { ...device, isLeaving: at < 0 };
  });
  return [...rows, ...coming.map((label) => ({ label }))].map((row, key) => ({ ...row, key }));
}
