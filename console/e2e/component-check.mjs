// The component check: the built console in real Chromium against the mock's power cut, in both languages.
//   node e2e/component-check.mjs        needs dist/ and Chromium; last line: "N passed, N failed"
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { openBrowser } from "./browser.mjs";
import { inspectPages, playFailover } from "./pages.mjs";
import { withMock } from "./with-mock.mjs";

const here = `${import.meta.dirname}/`;
let passed = 0;
let failed = 0;

function check(name, holds, detail = "") {
  if (holds) passed++;
  else failed++;
  console.log(`${holds ? "ok" : "FAILED"} ${name}${detail ? `: ${detail}` : ""}`);
}

/** Runs power-cut.mjs and cuts when it says READY. */
function watchCut(base, locale) {
  return new Promise((resolve) => {
    const env = { ...process.env, HOLDFAST_URL: base, HOLDFAST_HOST: "host2", HOLDFAST_LOCALE: locale };
    const watcher = spawn(process.execPath, [`${here}power-cut.mjs`], { env, stdio: ["ignore", "pipe", "inherit"] });
    createInterface(watcher.stdout).on("line", (line) => {
      console.log(`  ${line}`);
      if (line.startsWith("READY")) void fetch(`${base}/mock/cut?host=host2`, { method: "POST" });
    });
    watcher.on("exit", (code) => resolve(code));
  });
}

async function connectionLoss(base) {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(`${base}/cluster?locale=en&theme=light`);
  await page.waitForSelector("[data-vm]");
  await fetch(`${base}/mock/hang?millis=15000`, { method: "POST" });
  const banner = await page.waitForSelector(".banner", { timeout: 30_000 });
  const text = await banner.innerText();
  check("a silent manager is told with the age of what is shown", /is \d+ seconds old/.test(text), text.split("\n")[0]);
  await page.waitForSelector(".banner", { state: "detached", timeout: 30_000 });
  const phase = await page.waitForSelector('[data-phase="live"]', { timeout: 30_000 });
  check("the page is live again by itself", phase !== null);
  await fetch(`${base}/mock/drop`, { method: "POST" });
  await page.waitForTimeout(4500);
  await fetch(`${base}/mock/cut?host=host3`, { method: "POST" });
  const seen = await page.waitForSelector('article[data-host="host3"][data-light="fault"]', { timeout: 30_000 });
  check("a dropped stream is resumed", seen !== null);
}

async function preferencesStay(base) {
  await page.setViewportSize({ width: 900, height: 900 });
  await page.goto(`${base}/cluster?locale=en&theme=light`);
  await page.click(".language");
  await page.goto(`${base}/events`);
  const title = await page.waitForSelector("h1");
  check("the chosen language is remembered", (await title.innerText()) === "事件");
  check("the document's language follows", (await page.getAttribute("html", "lang")) === "zh-CN");
  const wide = await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth);
  check("nothing is wider than a window of 900 pixels", wide);
  await page.keyboard.press("Tab");
  const first = await page.evaluate(() => document.activeElement?.className);
  check("the first key stop skips to the content", first === "skip-link", String(first));
}

async function managementSwitchOver(base) {
  await page.setViewportSize({ width: 1440, height: 1000 });
  const leader = (name) =>
    page.waitForSelector(`article[data-node="${name}"][data-role="leader"]`, { timeout: 30_000 });
  await page.goto(`${base}/management?locale=en&theme=light`);
  await leader("mgmt1");
  await page.click('[data-testid="switch-over"]');
  await page.click(".ant-popconfirm .ant-btn-primary");
  check("a planned switch-over is followed live", (await leader("mgmt2")) !== null);
  await fetch(`${base}/mock/lose-node`, { method: "POST" });
  const silent = await page.waitForSelector('[data-verdict="silent"]', { timeout: 30_000 });
  check("a lost leader is told with the age of what is shown", /No answer for/.test(await silent.innerText()));
  await leader("mgmt1");
  const lost = await page.waitForSelector('article[data-node="mgmt2"][data-light="fault"]', { timeout: 30_000 });
  check("the lost node is shown as lost, and the alarm with it", (await page.$("[data-alarm=no-spare-vote]")) !== null);
  check(
    "a light does not outlive its evidence",
    (await lost.$$('[data-light="ok"][data-item="database"]')).length === 0,
  );
  await page.click(".language");
  const title = await page.locator("h1").innerText();
  check("the page speaks Chinese", title.startsWith("管理高可用"), title.split("\n")[0]);
  const rows = await page.locator("[data-switch-over]").count();
  check("the history has each change of the lead", rows === 3, String(rows));
}

async function noticeBesideDialog(base) {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto(`${base}/vms?locale=en&theme=light`);
  await page.click(".page-head .ant-btn-primary");
  await page.waitForSelector('[role="dialog"] form');
  const gap = await page.evaluate(() => {
    const dialogLeft = (innerWidth - document.querySelector('[role="dialog"]').offsetWidth) / 2;
    return dialogLeft - document.querySelector(".notices").getBoundingClientRect().right;
  });
  check("notices stand beside a dialog, and cover none of its buttons", gap >= 0, `${gap} pixels`);
}

/** One look at each page. console/screenshots.sh has the whole matrix. */
async function everyPage(base) {
  await playFailover(base);
  const look = { locale: "zh", theme: "dark", widths: [1280], geometry: false };
  for await (const { name, faults } of inspectPages(page, base, look)) {
    check(`${name} opens, has labels, and works by keyboard`, faults.length === 0, faults.join("; "));
  }
}

async function printedFailover(base) {
  await playFailover(base);
  await page.goto(`${base}/failovers/f1`);
  await page.waitForSelector('[data-lane="plan"]');
  await page.emulateMedia({ media: "print" });
  check(
    "a link opens a failover, which prints without the menu",
    (await page.isVisible(".chart")) && (await page.isHidden(".side")),
  );
  await page.emulateMedia({ media: null });
}

for (const locale of ["en", "zh"]) {
  await withMock(async (base) => check(`a power cut is watched (${locale})`, (await watchCut(base, locale)) === 0));
}
const { page, close } = await openBrowser();
try {
  await withMock(connectionLoss);
  await withMock(preferencesStay);
  await withMock(managementSwitchOver);
  await withMock(noticeBesideDialog);
  await withMock(printedFailover);
  await withMock(everyPage);
} finally {
  await close();
}
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
