export interface JoinWish {
  /** What `holdfast setup` has printed. */
  printed?: string;
  name?: string;
  cluster?: string;
  bmcWay?: "found" | "typed" | "none";
  bmc?: { address?: string; port?: number | null; username?: string };
}

const printedForm = /(?:^|\s)((?:sh [\w./+@-]+|holdfast) join [\w.:-]+ --code [0-9a-f]{16}-[0-9a-f]{32})(?:\s|$)/;

/** The command in what was pasted, without a prompt or anything else around it. */
export const joinCommand = (printed = "") => printedForm.exec(printed)?.[1];

const quoted = (word: string) => (/^[\w.:@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** What to type on the new server; undefined while something is missing. The BMC's password is asked for there. */
export function joinLine({ printed, name, cluster, bmcWay, bmc = {} }: JoinWish, replaces = false): string | undefined {
  const command = joinCommand(printed);
  if (!command) return undefined;
  const words = [...(name ? ["--name", name] : []), ...(replaces ? ["--replace"] : [])];
  if (cluster) words.push("--cluster", cluster);
  if (bmcWay === "none") words.push("--no-bmc");
  if (bmcWay !== "typed") return [command, ...words.map(quoted)].join(" ");
  if (!bmc.address || !bmc.username) return undefined;
  words.push(
    "--bmc-address",
    bmc.address,
    ...(bmc.port ? ["--bmc-port", String(bmc.port)] : []),
    "--bmc-username",
    bmc.username,
  );
  return [`IFS= read -rsp 'BMC password: ' p && HOLDFAST_BMC_PASSWORD="$p"`, command, ...words.map(quoted)].join(" ");
}
