import type { Action } from "../actions";
import { client, succeed } from "../api/client";
import type { Words } from "../common/Words";
import { RemovePlanDialog, ReplicationDialog } from "./ReplicationDialog";
import {
  ConfirmHomeDialog,
  DrillDialog,
  FailoverDialog,
  RetryDialog,
  SwitchOverDialog,
  ThawDialog,
} from "./RunDialogs";
import { SiteDialog, WitnessDialog } from "./SiteDialog";
import { isStandby, type Plan, type Site } from "./sites";

/** An action by the key of its text. */
export const named = (key: string, group: string) =>
  ({
    key,
    group,
    label: (words: Words) => words.t(`sites.${key}`),
    role: "administrator",
    place: () => "everywhere" as const,
  }) as const;

const asks =
  (key: string) =>
  ([thing]: readonly { name: string }[], { t }: Words) => ({
    title: t(`sites.${key}Ask`, { name: thing?.name }),
    consequences: t(`sites.${key}Means`),
  });

const at = ({ name }: Site) => ({ params: { path: { site: name } } });

export const editSite: Action<Site> = { ...named("edit", "change"), Dialog: SiteDialog };

export const siteActions: Action<Site>[] = [
  editSite,
  { ...named("setWitness", "change"), isShown: ({ state }) => state !== "pairing", Dialog: WitnessDialog },
  {
    ...named("removeWitness", "remove"),
    isShown: ({ witness }) => !!witness,
    ask: asks("removeWitness"),
    run: async (site) => succeed("witness", await client.DELETE("/peer-sites/{site}/witness", at(site))),
  },
  {
    ...named("removeSite", "remove"),
    isDanger: true,
    ask: asks("removeSite"),
    run: async (site) => succeed("peer site", await client.DELETE("/peer-sites/{site}", at(site))),
  },
];

const atPrimary = (plan: Plan, { t }: Words) => (isStandby(plan) ? t("sites.atPrimary") : null);

export const editPlan: Action<Plan> = {
  ...named("editPlan", "change"),
  whyNot: atPrimary,
  Dialog: ReplicationDialog,
};

const atStandby = (plan: Plan, { t }: Words) => (isStandby(plan) ? null : t("sites.atStandby"));

/** The plan has moved here, but not every VM has started. */
function hasFailedHere(plan: Plan) {
  const [last] = plan.replication.runs;
  const hasReplicas = last?.state !== "running" && plan.replication.vms.some(({ points }) => points.length);
  return !isStandby(plan) && (hasReplicas || (last?.state === "failed" && last.proof !== ""));
}

/** A lease that is switched off holds until the standby has heard of that. */
const isUnderLease = (plan: Plan) =>
  !isStandby(plan) && (!!plan.witness || plan.replication.problems.some(({ code }) => code === "site-still-guarded"));

export const planActions: Action<Plan>[] = [
  {
    ...named("confirmHome", "run"),
    isPrimary: () => true,
    isShown: ({ replication }) => replication.startsHeld,
    Dialog: ConfirmHomeDialog,
  },
  { ...named("drill", "run"), role: "operator", isPrimary: isStandby, whyNot: atStandby, Dialog: DrillDialog },
  { ...named("switchOver", "run"), isPrimary: () => true, Dialog: SwitchOverDialog },
  { ...named("failover", "run"), isDanger: true, isPrimary: isStandby, whyNot: atStandby, Dialog: FailoverDialog },
  {
    ...named("verify", "run"),
    role: "operator",
    whyNot: atPrimary,
    ask: asks("verify"),
    run: async ({ name }) =>
      succeed(
        "verification",
        await client.POST("/recovery-plans/{plan}/actions/verify", { params: { path: { plan: name } }, body: {} }),
      ),
  },
  { ...named("retry", "run"), isShown: hasFailedHere, Dialog: RetryDialog },
  { ...named("thaw", "run"), isShown: isUnderLease, Dialog: ThawDialog },
  {
    ...named("pause", "change"),
    isShown: ({ paused }) => !paused,
    whyNot: atPrimary,
    ask: asks("pause"),
    run: async ({ name }) =>
      succeed("pause", await client.POST("/recovery-plans/{plan}/actions/pause", { params: { path: { plan: name } } })),
  },
  {
    ...named("resume", "change"),
    isShown: ({ paused }) => !!paused,
    isPrimary: (plan) => !isStandby(plan),
    whyNot: atPrimary,
    run: async ({ name }) =>
      succeed(
        "resume",
        await client.POST("/recovery-plans/{plan}/actions/resume", { params: { path: { plan: name } } }),
      ),
  },
  editPlan,
  { ...named("removePlan", "remove"), isDanger: true, Dialog: RemovePlanDialog },
];
