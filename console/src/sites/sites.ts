import { useQuery } from "@tanstack/react-query";
import { client, type Schemas, unwrap } from "../api/client";
import { i18next } from "../i18n";
import { sitesEn, sitesZh } from "../i18n/siteTexts";

// Only this page needs these texts, so they come with it.
i18next.addResourceBundle("en", "translation", { sites: sitesEn }, true);
i18next.addResourceBundle("zh", "translation", { sites: sitesZh }, true);

/** Actions need an id, and these have only their names. */
export type Site = Schemas["PeerSite"] & { id: string };
export type Plan = Schemas["RecoveryPlan"] & { id: string; replication: Schemas["PlanReplication"] };

export interface DialogOf<T> {
  things: readonly T[];
  onClose: () => void;
}

export const refetchInterval = 2000;

export const useSites = () =>
  useQuery({
    queryKey: ["peer-sites"],
    queryFn: async (): Promise<Site[]> =>
      unwrap("peer sites", await client.GET("/peer-sites")).items.map((site) => ({ ...site, id: site.name })),
    refetchInterval,
  });

export const loadPlans = async () => unwrap("recovery plans", await client.GET("/recovery-plans")).items;

/** Those that replicate. */
export const usePlans = () =>
  useQuery({
    queryKey: ["recovery-plans"],
    queryFn: async (): Promise<Plan[]> =>
      (await loadPlans()).flatMap(({ replication, ...plan }) =>
        replication ? { ...plan, replication, id: plan.name } : [],
      ),
    refetchInterval,
  });

export const isStandby = (plan: Plan) => plan.replication.role === "standby";
