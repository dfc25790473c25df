import type { Volume } from "../storage/volumes";

export const otherDisks = (image: Volume) => image.template?.otherDisks ?? [];

/** A template is ready only with its last disk. */
export const isWhole = (image: Volume) => image.stage === "ready" && otherDisks(image).every(({ ready }) => ready);
