import type { FormRule } from "antd";

export const gib = 1024 ** 3;
export const mib = 1024 ** 2;

/** A size that was typed in GiB, in whole MiB. */
export const bytesOf = (gibs: number): number => Math.round((gibs * gib) / mib) * mib;

/** A field with `min` or `precision` would change a wrong size silently. This refuses it. */
export const sizeRules: FormRule[] = [{ required: true, type: "number", min: 0.001 }];
