import { beforeEach, expect, it } from "vitest";
import { choose } from "../app/preferences";
import { nameProblem, proposeName } from "./names";

const windows = "SW_DVD9_Win_Server_STD_CORE_2022_2108.7_64Bit_English_DC_STD_MLF_X23-09508.ISO";

beforeEach(() => choose({ locale: "en" }));

it.each([
  ["debian-12.5.0-amd64-netinst.iso", "debian-12.5.0-amd64-netinst.iso"],
  ["Rescue CD (x64) 2026.iso", "Rescue-CD-x64-2026.iso"],
  [windows, `${windows.slice(0, 59)}.ISO`],
  ["Before patch 12/26", "Before-patch-12-26"],
  [" Büro - PC (alt)", "Buro-PC-alt"],
  ["安装光盘.iso", "image.iso"],
  ["数据库", ""],
])("proposes for %s the name %s", (wish, name) => {
  expect(proposeName(wish)).toBe(name);
  if (name) expect(nameProblem(name)).toBeUndefined();
});

it.each([
  ["", "Give it a name."],
  ["SQL Server 01", "A name can't contain blanks. This would do: SQL-Server-01"],
  ["12/26", "can't contain “/”"],
  ["-x", "begins with a letter or a digit"],
  [windows, "has 78 characters"],
])("says what is wrong with '%s'", (name, problem) => expect(nameProblem(name)).toContain(problem));
