// A person signs in on the console in real Chromium: by a link that works once, then with the password chosen there.
//
// Environment: HOLDFAST_URL, HOLDFAST_SIGN_IN (path of such a link), HOLDFAST_LOCALE, HOLDFAST_PROFILES, HOLDFAST_CHROMIUM as for power-cut.mjs.
//
// Lines on standard output: OK <name>, FAIL <message>, RESULT passed|failed. Exit code: 0 passed, 1 failed, 2 the environment is wrong.
import { openBrowser } from "./browser.mjs";
import { tryPasskeys } from "./passkeys.mjs";

const { HOLDFAST_URL: base, HOLDFAST_SIGN_IN: link, HOLDFAST_PROFILES: profileParent } = process.env;
const locale = process.env.HOLDFAST_LOCALE ?? "en";
if (!base || !link) {
  console.error("sign-in: HOLDFAST_URL and HOLDFAST_SIGN_IN must be set");
  process.exit(2);
}
const password = "correct horse battery";
const say = (line) => process.stdout.write(`${line}\n`);

// The browser comes back signed in: it has opened the link.
const { page, close } = await openBrowser({ profileParent, ignoreHTTPSErrors: true });
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
page.on("console", (line) => line.text().includes("Content Security Policy") && errors.push(line.text()));
let passed = false;
try {
  const account = page.locator('[data-testid="account"]');
  const name = await account.getAttribute("data-account");
  say(`OK link ${name}`);
  await page.goto(`${base}/password?locale=${locale}`);
  const fields = page.locator('input[autocomplete="new-password"]');
  await fields.nth(0).fill(password);
  await fields.nth(1).fill(password);
  await page.click('button[type="submit"]');
  await page.waitForSelector('.password-form [role="status"]');
  say("OK password chosen");
  await page.goto(`${base}/accounts?locale=${locale}`);
  await page.waitForSelector(`tr[data-row-key="${name}"]`);
  say("OK accounts shown");
  await account.click();
  await page.click('[data-testid="sign-out"]');
  await page.waitForSelector('[data-testid="sign-in"]');
  say("OK signed out");
  await page.fill('input[name="username"]', name);
  await page.fill('input[name="password"]', "wrong");
  await page.click('[data-testid="sign-in"]');
  await page.waitForSelector('[role="alert"]');
  await page.fill('input[name="password"]', password);
  await page.click('[data-testid="sign-in"]');
  await page.waitForSelector(`tr[data-row-key="${name}"]`);
  say("OK password, and back where the person was");
  await page.goto(`${base}/audit?locale=${locale}`);
  await page.click('[data-testid="audit-settings"]');
  const typed = page.locator("#syslog");
  await typed.fill("tls://logs.example.com");
  await page.context().clearCookies();
  await page.waitForSelector('[data-testid="session-ended"]');
  await typed.waitFor({ state: "hidden" });
  await page.locator('input[name="password"]').pressSequentially(password);
  await page.click('[data-testid="sign-in"]');
  await typed.waitFor();
  if ((await typed.inputValue()) !== "tls://logs.example.com") throw new Error("the open form is lost");
  await page.keyboard.press("Escape");
  say("OK a form outlasts the end of the session");
  await tryPasskeys(page, name, password);
  say("OK passkeys");
  if (errors.length) throw new Error(errors[0]);
  passed = true;
} catch (error) {
  say(`FAIL ${error.message.split("\n")[0]} ${errors.join("; ")} ${page.url()}`);
} finally {
  await close();
}
say(`RESULT ${passed ? "passed" : "failed"}`);
process.exit(passed ? 0 : 1);
