// Walks through every page of the router after one page load, and says what is wrong with each.
import { fileURLToPath } from "node:url";
import { axeFaults, keyboardFaults, layoutFaults } from "./layout.mjs";
import * as admin from "./mock-admin.mjs";
import * as folders from "./mock-folders.mjs";
import * as reading from "./mock-pages.mjs";
import * as sites from "./mock-sites.mjs";
import * as vms from "./mock-vms.mjs";

/** What the mock has for the parameters of routes. */
const examples = {
  $hostName: "host1",
  $vmName: "billing",
  $failoverId: "f1",
  $clusterName: "lab",
  $datastoreName: "nfs",
  $networkName: "business",
  $folderId: "o1",
};

const dialogs = { ...vms.dialogs, ...admin.dialogs, ...folders.dialogs, ...sites.dialogs, ...reading.dialogs };

async function openDialog(page, opener) {
  if (!opener.action) return page.locator(opener).first().press("Enter");
  const button = page.locator(`.page-head [data-action="${opener.action}"]`);
  if (await button.count()) return button.press("Enter");
  await page.locator(".page-head [data-actions]").press("Enter");
  await page.locator(`.action-menu [data-action="${opener.action}"]`).click();
}

/** Lets a host of the mock fail and come back, so that there is a failover to show. */
export async function playFailover(base) {
  await fetch(`${base}/mock/cut`, { method: "POST" });
  while (((await (await fetch(`${base}/api/v1/failovers/f1`)).json()).state ?? "running") === "running") {
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  await fetch(`${base}/mock/restore`, { method: "POST" });
}

/** Waits until nothing has loaded or moved for five frames. */
async function settle(page) {
  await page.evaluate(() => {
    window.calmFrames = 0;
  });
  await page.waitForFunction(() => {
    const isBusy =
      window.openRequests > 0 ||
      document.fonts.status !== "loaded" ||
      !document.querySelector("h1, h2") ||
      document.querySelector('.ant-skeleton, .ant-spin-spinning, [class*="-appear"]') ||
      document.getAnimations().some((one) => one.playState === "running" && one.effect.getTiming().iterations === 1);
    window.calmFrames = isBusy ? 0 : window.calmFrames + 1;
    return window.calmFrames > 5;
  });
}

function countRequests() {
  const plain = window.fetch;
  window.openRequests = 0;
  window.fetch = (...request) => {
    window.openRequests++;
    return plain(...request).finally(() => window.openRequests--);
  };
}

/** What the frame shows on demand. */
async function* partsOfFrame(page) {
  await page.evaluate(() => window.__TSR_ROUTER__.navigate({ to: "/cluster" }));
  await page.getByTestId("tasks").click();
  // Playwright scrolls the page to reach the dock.
  await page.evaluate(() => scrollTo(0, 0));
  await page.locator('[data-tree="vm mail"]').click({ button: "right" });
  await page.waitForSelector(".action-menu");
  yield "tree-and-tasks";
  await page.keyboard.press("Escape");
  await page.getByTestId("tasks").click();
  // Else the pointer rests on whatever the tasks have covered, and opens its tooltip.
  await page.getByTestId("search").hover();
  await page.getByTestId("search").fill("a");
  await page.waitForSelector('.found[data-fresh="true"]');
  yield "search";
}

/** Opens one page after the other, and yields its name. */
async function* open(page, address, only) {
  const load = async () => {
    await page.goto(address);
    await page.waitForSelector('[data-vm], [data-testid="sign-in"]');
    await page.addScriptTag({ path: fileURLToPath(import.meta.resolve("axe-core/axe.min.js")) });
    await page.evaluate(countRequests);
  };
  await load();
  const routes = await page.evaluate(() => Object.keys(window.__TSR_ROUTER__.routesByPath));
  for (const route of routes.filter((path) => path !== "/" && only.test(path))) {
    await page.evaluate(
      (to) => window.__TSR_ROUTER__.navigate({ to }),
      route.replace(/\$\w+/g, (name) => examples[name] ?? "1"),
    );
    const title = route
      .slice(1)
      .replace(/^clusters\/\$\w+/, "cluster-detail")
      .replace(/s?\/\$\w+/g, "")
      .replaceAll("/", "-");
    yield title;
    const tabs = await page.locator('main [role="tab"]').all();
    for (const [index, tab] of tabs.slice(1).entries()) {
      await tab.dispatchEvent("click");
      yield `${title}-${index + 2}`;
    }
    for (const [name, opener] of Object.entries(dialogs[route] ?? {})) {
      await openDialog(page, opener);
      await page.waitForSelector('[role="dialog"]');
      yield name;
      await page.keyboard.press("Escape");
      await page.waitForSelector('[role="dialog"]', { state: "hidden" });
    }
  }
  if (only.test("/frame")) yield* partsOfFrame(page);
  if (!only.test("/sign-in")) return;
  await page.route("**/api/v1/session", (request) => request.fulfill({ status: 401, json: {} }));
  await load();
  yield "sign-in";
  await page.unrouteAll();
}

/**
 * Yields `{ name, width, faults }` while the browser shows that page. Axe looks at the first width only.
 * Without `geometry`, nothing is checked that depends on fonts or on the times that the mock happened to take.
 */
export async function* inspectPages(page, base, { locale, theme, widths, only = /./, geometry = true }) {
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.setDefaultTimeout(120_000);
  await page.emulateMedia({ reducedMotion: "reduce" });
  for await (const name of open(page, `${base}/cluster?locale=${locale}&theme=${theme}`, only)) {
    for (const width of widths) {
      await page.setViewportSize({ width, height: width === 1920 ? 1080 : 860 });
      await settle(page);
      const faults = [
        ...errors.splice(0),
        ...(await page.locator('.failure, .empty-state[role="alert"]').allInnerTexts()),
      ];
      if (geometry) faults.push(...(await page.evaluate(layoutFaults)));
      if (width === widths[0])
        faults.push(...(await page.evaluate(keyboardFaults)), ...(await page.evaluate(axeFaults, geometry)));
      yield { name, width, faults: [...new Set(faults)] };
    }
  }
}
