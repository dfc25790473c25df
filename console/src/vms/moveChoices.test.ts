import { expect, it } from "vitest";
import { adaptVm } from "../api/adapt";
import { apiVm } from "../testing/samples";
import { moveChoices, withoutStuck } from "./moveChoices";

const vm = (name: string, hostId: string) => ({ ...adaptVm(apiVm(name, "host1")), hostId, memoryBytes: 4 });
const full = { en: "full", zh: "已满" };
const target = (id: string, fits: boolean, freeMemoryBytes = 100) => ({
  host: { id, name: id },
  fits,
  reason: fits ? null : { code: "full", text: full },
  freeMemoryBytes,
});
const verdicts = (...given: Parameters<typeof moveChoices>) =>
  moveChoices(...given).map(({ host, verdict }) => `${host.id} ${verdict}`);

it("a host fits several VMs only if it takes each of them, and has memory for all", () => {
  const first = [target("small", true, 6), target("picky", true), target("large", true)];
  const second = first.with(1, target("picky", false));
  const vms = [vm("a", "home"), vm("b", "home")];
  expect(verdicts(vms, [first, second])).toEqual(["large fits", "small tooSmall", "picky refused"]);
  expect(moveChoices(vms, [first, second])[2]?.refusals).toEqual([{ vm: vms[1], why: full }]);
});

it("a host that has some of them fits the rest, but is not the first choice", () => {
  const targets = [
    [target("two", true), target("three", true)],
    [target("one", true), target("three", true)],
  ];
  expect(verdicts([vm("a", "one"), vm("b", "two")], targets)).toEqual(["three fits", "two fits", "one fits"]);
});

it("a host with a warning is the last of those that fit, and says it once", () => {
  const mtu = { en: "smaller MTU", zh: "MTU 更小" };
  const targets = [{ ...target("narrow", true), warning: { code: "mtu", text: mtu } }, target("wide", true)];
  const choices = moveChoices([vm("a", "home"), vm("b", "home")], [targets, targets]);
  expect(choices.map(({ host, warnings }) => [host.id, warnings])).toEqual([
    ["wide", []],
    ["narrow", [mtu]],
  ]);
});

it("a VM that no host takes is left out, and does not hold the others up", () => {
  const vms = [vm("a", "home"), vm("b", "home")];
  const able = withoutStuck(vms, [[target("two", false)], [target("two", true)]]);
  expect(able.stuck).toEqual([{ vm: vms[0], why: full }]);
  expect(verdicts(able.vms, able.targets)).toEqual(["two fits"]);
  expect(withoutStuck(vms.slice(1), [[target("two", false)]]).stuck).toEqual([]);
});
