export type CsvValue = string | number | null | undefined;

function field(value: CsvValue): string {
  if (typeof value === "number") return String(value);
  // A spreadsheet would run it as a formula.
  const text = /^\s*[-=+@－＝＋＠]/.test(value ?? "") ? `'${value}` : (value ?? "");
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Without the byte order mark, Excel would not read it as UTF-8. */
export const csvOf = (lines: readonly (readonly CsvValue[])[]) =>
  `\uFEFF${lines.map((line) => `${line.map(field).join(",")}\r\n`).join("")}`;

/** 2026-03-17 14:30:05 in local time, which a spreadsheet takes for a date in every language. */
export function csvTime(at: number): string {
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replace("T", " ");
}

/** A column of sizes as numbers, so that a spreadsheet can add them up. */
export const inGib = <T>(title: string, bytes: (row: T) => number | null | undefined) => ({
  [`${title} (GiB)`]: (row: T) => {
    const known = bytes(row);
    return typeof known === "number" ? Number((known / 2 ** 30).toFixed(4)) : null;
  },
});

export function saveCsv(name: string, text: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "text/csv;charset=utf-8" }));
  link.download = `${name}-${csvTime(Date.now()).slice(0, 10)}.csv`;
  link.click();
  // Some browsers begin to read only after the click has returned.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
