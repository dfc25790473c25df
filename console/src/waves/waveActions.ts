import type { Action } from "../actions";
import { client, succeed } from "../api/client";
import type { Words } from "../common/Words";
import { CheckDialog } from "./CheckDialog";
import { PlanDialog } from "./PlanDialog";
import { pathOf, type Wave } from "./waves";

/** An action by the key of its text, and the stages in which the manager takes it. */
const during = (key: string, ...stages: Wave["stage"][]): Action<Wave> => ({
  key,
  label: (words) => words.t(`waves.${key}`),
  group: "wave",
  role: "administrator",
  place: () => "everywhere",
  isPrimary: () => true,
  isShown: (wave) => stages.includes(wave.stage),
});

const asks =
  (key: string) =>
  ([wave]: readonly Wave[], words: Words) => ({
    title: words.t(`waves.${key}Ask`, { name: wave?.name }),
    consequences: words.t(`waves.${key}Means`),
  });

export const edit: Action<Wave> = { ...during("edit", "planned"), Dialog: PlanDialog };

export const waveActions: Action<Wave>[] = [
  edit,
  { ...during("check", "planned"), Dialog: CheckDialog },
  {
    ...during("test", "planned"),
    ask: asks("test"),
    run: async (wave) => succeed("wave", await client.POST("/waves/{wave}/actions/test", { params: pathOf(wave) })),
  },
  {
    ...during("endTest", "test-copying", "test-starting", "testing"),
    isDanger: true,
    ask: asks("endTest"),
    run: async (wave) => succeed("wave", await client.POST("/waves/{wave}/actions/end-test", { params: pathOf(wave) })),
  },
  {
    ...during("cutOver", "planned"),
    isDanger: true,
    ask: asks("cutOver"),
    run: async (wave) => succeed("wave", await client.POST("/waves/{wave}/actions/cut-over", { params: pathOf(wave) })),
  },
  {
    ...during("cancel", "shutting-down", "copying"),
    isDanger: true,
    ask: asks("cancel"),
    run: async (wave) => succeed("wave", await client.POST("/waves/{wave}/actions/cancel", { params: pathOf(wave) })),
  },
  {
    ...during("delete", "planned", "done"),
    ask: asks("delete"),
    run: async (wave) => succeed("wave", await client.DELETE("/waves/{wave}", { params: pathOf(wave) })),
  },
];
