import type { Schemas } from "../api/client";

/** The settings of a cluster as one flat form. */
export function flatSettings(cluster: Schemas["Cluster"]) {
  return { ...cluster, ...cluster.brake, ...cluster.moves, profile: cluster.lease.profile };
}

export type Settings = ReturnType<typeof flatSettings>;

export interface Setting {
  key: keyof Settings & string;
  choices?: readonly string[];
  /** Of a number, in its unit. */
  range?: readonly [least: number, most: number];
  /** `seconds` are stored as milliseconds; only a `ratio` has decimals. */
  unit?: "seconds" | "percent" | "ratio";
  isFlag?: boolean;
  /** Of a text that may be empty: the key of the words that say what holds then. */
  whenEmpty?: string;
  hasHelp?: boolean;
}

export const settingGroups: Record<string, readonly Setting[]> = {
  general: [
    { key: "name", hasHelp: true },
    { key: "shutdownPolicy", choices: ["conditional", "migrate", "failover", "freeze"] },
    { key: "degradedAction", choices: ["alarm", "evacuate"] },
    { key: "hardwareAction", choices: ["alarm", "evacuate"], hasHelp: true },
  ],
  placement: [
    { key: "placementScore", choices: ["configured-size", "fewest-vms", "runtime-load"] },
    { key: "balancing", choices: ["manual", "automatic"] },
    { key: "cpuOvercommit", range: [0.1, 100], unit: "ratio" },
    { key: "memoryOvercommit", range: [0.1, 10], unit: "ratio" },
    { key: "startsPerHost", range: [1, 1000] },
  ],
  moves: [
    { key: "network", whenEmpty: "managementNetwork", hasHelp: true },
    { key: "streams", range: [1, 16] },
    { key: "longestPauseMillis", range: [0.1, 60], unit: "seconds", hasHelp: true },
  ],
  failures: [
    { key: "profile", choices: ["fast", "standard", "array"], hasHelp: true },
    { key: "missedReports", range: [3, 100] },
    { key: "patienceMillis", range: [3, 300], unit: "seconds", hasHelp: true },
    { key: "storageWaitMillis", range: [5, 3600], unit: "seconds" },
    { key: "startTimeoutMillis", range: [1, 600], unit: "seconds" },
    { key: "powerOnAfterFence", isFlag: true, hasHelp: true },
    { key: "powerOffOnHang", isFlag: true, hasHelp: true },
    { key: "acceptWithoutWatchdog", isFlag: true, hasHelp: true },
  ],
  brake: [
    { key: "sharePercent", range: [1, 100], unit: "percent", hasHelp: true },
    { key: "minimumHosts", range: [2, 250] },
    { key: "windowMillis", range: [1, 3600], unit: "seconds" },
  ],
};

/** Only what the person has changed: the rest may have been changed by another meanwhile, or need a second person. */
export function changeOf(before: Settings, typed: Partial<Settings>): Schemas["ClusterChange"] {
  const changed: Partial<Settings> = Object.fromEntries(
    Object.entries(typed).filter(([key, value]) => value !== before[key as keyof Settings]),
  );
  const { profile, sharePercent, minimumHosts, windowMillis, network, streams, longestPauseMillis, ...plain } = changed;
  const brake = { sharePercent, minimumHosts, windowMillis };
  const moves = { network: network?.trim(), streams, longestPauseMillis };
  const hasAny = (group: object) => Object.values(group).some((value) => value !== undefined);
  return {
    ...plain,
    ...(profile && { lease: { profile } }),
    ...(hasAny(brake) && { brake }),
    ...(hasAny(moves) && { moves }),
  };
}
