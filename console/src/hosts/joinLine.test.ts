import { expect, it } from "vitest";
import { joinLine } from "./joinLine";

const command = `sh /media/holdfast/install.sh join 10.0.1.11 --code ${"a".repeat(16)}-${"b".repeat(32)}`;

it("takes the command alone from what was pasted", () => {
  expect(joinLine({ printed: `root@one:~#   ${command} ; reboot` })).toBe(command);
  expect(joinLine({ printed: command.slice(0, -1) })).toBeUndefined();
});

it("adds name and BMC, quotes them, and leaves the password to the server", () => {
  const bmc = { address: "10.0.9.12", port: 623, username: "o'neil $x" };
  expect(joinLine({ printed: command, name: "two", bmcWay: "typed", bmc }, true)).toBe(
    `IFS= read -rsp 'BMC password: ' p && HOLDFAST_BMC_PASSWORD="$p" ${command} --name two --replace ` +
      "--bmc-address 10.0.9.12 --bmc-port 623 --bmc-username 'o'\\''neil $x'",
  );
  expect(joinLine({ printed: command, bmcWay: "typed", bmc: { ...bmc, username: "" } })).toBeUndefined();
  expect(joinLine({ printed: command, bmcWay: "none", bmc })).toBe(`${command} --no-bmc`);
  expect(
    joinLine({ printed: command, cluster: "west", bmcWay: "typed", bmc: { address: "b", username: "u" } }),
  ).toContain(`${command} --cluster west --bmc-address b --bmc-username u`);
});
