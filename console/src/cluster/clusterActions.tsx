import { DeleteOutlined, DownloadOutlined, PauseCircleOutlined, PlayCircleOutlined } from "@ant-design/icons";
import { lazy } from "react";
import type { Action } from "../actions";
import { apiBase, client, succeed, unwrap } from "../api/client";
import { store } from "../api/store";
import { someNames } from "../common/someNames";
import type { Cluster } from "../model/types";

const dialogs = () => import("./ClusterDialogs");
const at = (cluster: Cluster) => ({ path: { cluster: cluster.id } });
const everywhere = () => "everywhere" as const;

export const isBraked = (cluster: Cluster) =>
  store.read().alarms.some(({ code, clusterId }) => code === "alarm-brake" && clusterId === cluster.id);

export const addHost: Action<Cluster> = {
  key: "addHost",
  label: (words) => words.t("addHost.title"),
  group: "add",
  role: "administrator",
  place: everywhere,
  Dialog: lazy(async () => ({ default: (await import("../hosts/AddHost")).AddHostDialog })),
};

export const addCluster: Action<Cluster> = {
  key: "addCluster",
  label: (words) => words.t("clusterAction.add"),
  group: "add",
  role: "administrator",
  place: everywhere,
  Dialog: lazy(async () => ({ default: (await dialogs()).NewClusterDialog })),
};

export const pauseHa: Action<Cluster> = {
  key: "pauseHa",
  label: (words) => words.t("clusterAction.pause"),
  icon: <PauseCircleOutlined />,
  group: "ha",
  role: "administrator",
  isShown: (cluster) => cluster.haMode === "active",
  Dialog: lazy(async () => ({ default: (await dialogs()).PauseDialog })),
};

export const resumeHa: Action<Cluster> = {
  key: "resumeHa",
  label: (words) => words.t("clusterAction.resume"),
  icon: <PlayCircleOutlined />,
  group: "ha",
  role: "administrator",
  isShown: (cluster) => cluster.haMode !== "active",
  ask: (clusters, words) => ({
    title: words.t("clusterAction.resumeAsk", { name: someNames(clusters) }),
    consequences: words.t("clusterAction.resumeEffect"),
  }),
  run: async (cluster) =>
    unwrap("cluster", await client.PATCH("/clusters/{cluster}", { params: at(cluster), body: { haMode: "active" } })),
};

export const releaseBrake: Action<Cluster> = {
  key: "releaseBrake",
  label: (words) => words.t("clusterAction.releaseBrake"),
  group: "ha",
  role: "administrator",
  isDanger: true,
  isShown: isBraked,
  ask: (clusters, words) => ({
    title: words.t("clusterAction.brakeAsk", { name: someNames(clusters) }),
    consequences: words.t("clusterAction.brakeEffect"),
  }),
  run: async (cluster) =>
    unwrap("cluster", await client.POST("/clusters/{cluster}/actions/release-brake", { params: at(cluster) })),
};

export const shutDownCluster: Action<Cluster> = {
  key: "shutDown",
  label: (words) => words.t("clusterPower.shutDown"),
  group: "power",
  role: "administrator",
  isDanger: true,
  Dialog: lazy(async () => ({ default: (await import("../readiness/ClusterPower")).ShutDownDialog })),
};

export const supportBundlePath = `${apiBase}/support-bundle/content`;

export const clusterActions: Action<Cluster>[] = [
  addHost,
  addCluster,
  pauseHa,
  resumeHa,
  releaseBrake,
  {
    key: "rules",
    label: (words) => words.t("clusterPage.rules"),
    group: "settings",
    link: (cluster) => `/clusters/${cluster.name}?tab=rules`,
  },
  {
    key: "settings",
    label: (words) => words.t("thing.settings"),
    group: "settings",
    link: (cluster) => `/clusters/${cluster.name}?tab=settings`,
  },
  {
    key: "supportBundle",
    label: (words) => words.t("readiness.supportBundle"),
    icon: <DownloadOutlined />,
    group: "settings",
    role: "administrator",
    place: everywhere,
    Dialog: lazy(async () => ({ default: (await dialogs()).SupportDialog })),
  },
  shutDownCluster,
  {
    key: "retireCluster",
    label: (words) => words.t("retirement.title"),
    group: "remove",
    role: "administrator",
    place: everywhere,
    isDanger: true,
    isShown: () => store.read().clusters.length > 1,
    Dialog: lazy(async () => ({ default: (await import("./RetireCluster")).RetireCluster })),
  },
  {
    key: "removeCluster",
    label: (words) => words.t("clusterAction.remove"),
    icon: <DeleteOutlined />,
    group: "remove",
    role: "administrator",
    place: everywhere,
    isDanger: true,
    isShown: () => store.read().clusters.length > 1,
    ask: (clusters, words) => ({
      title: words.t("clusterAction.removeAsk", { name: someNames(clusters) }),
      consequences: words.t("clusterAction.removeEffect"),
    }),
    run: async (cluster) => succeed("cluster", await client.DELETE("/clusters/{cluster}", { params: at(cluster) })),
  },
];
