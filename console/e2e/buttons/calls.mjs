// The console's writing calls, read from its source, and the calls that the trials name.
// As a program it is the cheap half of the check: exit code 1 when the two lists differ, or when not-offered.mjs is
// not exactly the rest of the contract.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import yaml from "js-yaml";
import ts from "typescript";
import { notOffered } from "./not-offered.mjs";

const source = join(import.meta.dirname, "../../src");
export const trialFolder = join(import.meta.dirname, "trials");

const namedIn = (file) =>
  [...readFileSync(file, "utf8").matchAll(/"(\w+ (?:POST|PUT|PATCH|DELETE) \/[^"]*)"/g)].map(([, call]) => call);

/** Calls that another test presses. */
export const elsewhere = {
  ...Object.fromEntries(
    namedIn(join(import.meta.dirname, "../sites.mjs")).map((call) => [call, "needs two sites: SiteButtonsTest"]),
  ),
  ...Object.fromEntries(
    namedIn(join(trialFolder, "encryption.mjs"))
      .filter((call) => call.includes("/encrypt"))
      .map((call) => [call, "needs a key server: MoreButtonsTest"]),
  ),
  "deviceActions POST /hosts/{host}/actions/label-devices": "needs devices: MoreButtonsTest",
  "SwitchOverButton POST /management/switch-over": "needs a pair: PairConsoleTest",
  "HostNetworks PUT /clusters/{cluster}/host-networks": "needs hosts from the ISO: network/pages.test.tsx",
  "IsolationDialog POST /hosts/{host}/confirm-isolation": "needs a dead host: hostActions.test.tsx",
  "RescueDialogs POST /vms/{vm}/guest/processes": "needs a guest agent: RescueDialogs.test.tsx",
  "RescueDialogs PUT /vms/{vm}/guest/content": "needs a guest agent: RescueDialogs.test.tsx",
  "RescueDialogs PUT /vms/{vm}/guest/password": "needs a guest agent: RescueDialogs.test.tsx",
  "ChangeCluster POST /vms/{vm}/actions/change-cluster": "needs hosts in two clusters: ChangeCluster.test.tsx",
  "ChangeCluster POST /hosts/{host}/actions/change-cluster": "needs hosts in two clusters: ChangeCluster.test.tsx",
  "ChangeCluster POST /volumes/{volume}/actions/change-cluster": "needs hosts in two clusters: ChangeCluster.test.tsx",
  "RetireCluster POST /clusters/{cluster}/actions/retire": "needs hosts in two clusters: ChangeCluster.test.tsx",
  "Unverified POST /vms/{vm}/actions/accept": "needs a restored manager: Unverified.test.tsx",
  "Approvals POST /approvals/{approval}/actions/approve": "needs the four-eyes rule: Approvals.test.tsx",
  "Approvals DELETE /approvals/{approval}": "needs the four-eyes rule: Approvals.test.tsx",
};

/** Files that send requests past the typed client, and what they send. */
const untyped = {
  client: [],
  manual: [],
  upload: ["upload PUT /volumes/{volume}/content"],
  VsphereRules: ["VsphereRules PATCH /vms/{vm}"],
};

export const advice = `Every call that writes needs a trial that presses its button. Add to a file in console/e2e/buttons/trials:
    await person.press("FILE METHOD /path", person.button("key.of.its.text"));
"FILE METHOD /path" is the name above. console/README.md says how to run one trial.`;

function callsOf(path) {
  const file = basename(path).replace(/\.tsx?$/, "");
  const found = [...(untyped[file] ?? [])];
  const tree = ts.createSourceFile(path, readFileSync(join(source, path), "utf8"), ts.ScriptTarget.Latest);
  const visit = (node) => {
    const callee = ts.isCallExpression(node) || ts.isNewExpression(node) ? node.expression.getText(tree) : "";
    const [, method] = /\.(POST|PUT|PATCH|DELETE)$/.exec(callee) ?? [];
    if (/^(window\.)?(fetch|XMLHttpRequest)$/.test(callee) && !untyped[file])
      throw new Error(`${path} uses ${callee}. Use the typed client, or add the file to "untyped" in calls.mjs.`);
    if (method) {
      const [route, options] = node.arguments;
      if (!ts.isStringLiteral(route)) throw new Error(`${path}: write the path of ${callee} into the call itself.`);
      if (/\bas (any|never|Schemas)\b/.test(options?.getText(tree) ?? ""))
        throw new Error(`${path}: a cast hides the request to ${route.text} from the type check.`);
      const call = `${file} ${method} ${route.text}`;
      const before = found.filter((one) => one.split(" #")[0] === call).length;
      found.push(before ? `${call} #${before + 1}` : call);
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return found;
}

/** Each as "FILE METHOD /path". A second call of that kind in a file ends in " #2". */
export function writingCalls() {
  return readdirSync(source, { recursive: true })
    .filter((path) => /\.tsx?$/.test(path) && !/\.(test|d)\.tsx?$|^testing/.test(path))
    .flatMap(callsOf);
}

/** What is wrong with the list of operations that are not offered. */
function faultsOfOffer(calls) {
  const { paths } = yaml.load(readFileSync(join(source, "../../manager/src/main/resources/openapi.yaml"), "utf8"));
  const operations = Object.entries(paths).flatMap(([path, item]) =>
    ["post", "put", "patch", "delete"]
      .filter((method) => item[method])
      .map((method) => `${method.toUpperCase()} ${path}`),
  );
  const lacking = new Set(operations).difference(
    new Set([...calls].map((call) => call.split(" ", 3).slice(1).join(" "))),
  );
  const listed = new Set(Object.keys(notOffered).filter((operation) => notOffered[operation]));
  console.log(`${operations.length - lacking.size} of ${operations.length} writing operations are offered`);
  return [
    ...[...lacking.difference(listed)].map(
      (one) => `Not offered: "${one}". Offer it, or say why not in not-offered.mjs.`,
    ),
    ...[...listed.difference(lacking)].map((one) => `"${one}" is offered, or gone. Take it out of not-offered.mjs.`),
  ];
}

if (import.meta.main) {
  const named = readdirSync(trialFolder).flatMap((name) => namedIn(join(trialFolder, name)));
  const tried = new Set([...named, ...Object.keys(elsewhere)]);
  const calls = new Set(writingCalls());
  for (const fault of faultsOfOffer(calls)) {
    console.error(fault);
    process.exitCode = 1;
  }
  for (const call of calls.difference(tried)) console.error(`No trial: "${call}"`);
  for (const call of tried.difference(calls)) console.error(`A trial names a call that the console lacks: "${call}"`);
  if (calls.symmetricDifference(tried).size > 0) {
    console.error(advice);
    process.exit(1);
  }
  console.log(`${calls.size} writing calls have a trial`);
}
