import { clusterEn, clusterZh } from "./clusterTexts";
import { hostEn, hostZh } from "./hostTexts";
import { serverEn, serverZh } from "./serverTexts";
import { storePageEn, storePageZh } from "./storePageTexts";

/** Texts about hosts, clusters and their administration; en.ts and zh.ts take them in. */
export const adminEn = { ...hostEn, ...clusterEn, ...serverEn, ...storePageEn };

export const adminZh: typeof adminEn = { ...hostZh, ...clusterZh, ...serverZh, ...storePageZh };
