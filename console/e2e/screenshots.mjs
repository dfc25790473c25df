// Checks every page in both languages, both themes and two widths, and makes the pictures for docs/.
//   console/screenshots.sh [--all DIRECTORY] [--only PATTERN] [--looks en-light,zh-dark] [--widths 1280]
// --all puts every picture of the matrix there instead; --only chooses routes, and /frame is menu, tasks and search.
// The exit code is 1 if a page has a fault.
import { parseArgs } from "node:util";
import { openBrowser } from "./browser.mjs";
import { inspectPages, playFailover } from "./pages.mjs";
import { cameraAt } from "./picture.mjs";
import { withMock } from "./with-mock.mjs";

const { all, only, looks, widths } = parseArgs({
  options: {
    all: { type: "string" },
    only: { type: "string", default: "." },
    looks: { type: "string", default: "en-light,zh-dark,en-dark,zh-light" },
    widths: { type: "string", default: "1280,1920" },
  },
}).values;
const docs = `${import.meta.dirname}/../../docs/images/console`;
/** The documents keep every page in English and light, and these in Chinese and dark too. */
const keptInChinese = ["cluster", "vm-performance", "management", "disaster-recovery", "site-failover"];

const { page, close } = await openBrowser();
const shoot = await cameraAt(page);

async function walk(base, look) {
  const [locale, theme] = look.split("-");
  await playFailover(base);
  for await (const { name, width, faults } of inspectPages(page, base, {
    locale,
    theme,
    widths: widths.split(",").map(Number),
    only: new RegExp(only),
  })) {
    console.log([`${faults.length ? "FAILED" : "ok"} ${name} ${look} ${width}`, ...faults].join("\n  "));
    if (faults.length) process.exitCode = 1;
    if (all) await shoot(all, `${name}-${look}-${width}`);
    else if (width === 1280 && look === "en-light") await shoot(docs, name);
    else if (width === 1280 && look === "zh-dark" && keptInChinese.includes(name)) await shoot(docs, `${name}-zh-dark`);
  }
}

try {
  for (const look of looks.split(",")) await withMock((base) => walk(base, look));
} finally {
  await close();
}
