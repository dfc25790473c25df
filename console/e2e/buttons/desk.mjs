// What buttons.mjs and daily.mjs both begin with: the lab's environment, and a person at Chromium.
import { openBrowser } from "../browser.mjs";
import { personAt } from "./person.mjs";

const { env } = process;

export const labScene = {
  base: env.HOLDFAST_URL,
  token: env.HOLDFAST_TOKEN,
  address: env.HOLDFAST_ADDRESS,
  folder: env.HOLDFAST_FOLDER,
  shots: env.HOLDFAST_SHOTS,
  locale: env.HOLDFAST_LOCALE ?? "zh",
  limitMillis: 1000 * Number(env.HOLDFAST_TIMEOUT ?? 90),
};

export async function sitDown(scene, height) {
  const { page, close } = await openBrowser({
    profileParent: scene.folder,
    ignoreHTTPSErrors: true,
    // The browser's own language is English, whichever the console has.
    locale: "en-GB",
    // Animations cost more processor time than all else.
    reducedMotion: "reduce",
    viewport: { width: 1280, height },
  });
  page.setDefaultTimeout(scene.limitMillis);
  return { page, close, person: await personAt(page, scene) };
}
