// Checks that the manager's contract is a valid OpenAPI document, with Redocly's validator. Exit code 1: it is not.
import { fileURLToPath } from "node:url";
import { createConfig, getLineColLocation, lint } from "@redocly/openapi-core";

const ref = fileURLToPath(new URL("../../manager/src/main/resources/openapi.yaml", import.meta.url));
// What the specification demands, and no matters of taste.
const rules = [
  "struct",
  "no-unresolved-refs",
  "no-identical-paths",
  "no-enum-type-mismatch",
  "no-path-trailing-slash",
  "operation-operationId-unique",
  "operation-parameters-unique",
  "path-declaration-must-exist",
  "path-not-include-query",
  "path-parameters-defined",
  "security-defined",
  "spec-components-invalid-map-name",
];
const config = await createConfig({ rules: Object.fromEntries(rules.map((rule) => [rule, "error"])) });
const problems = await lint({ ref, config });
for (const { location, message } of problems) {
  console.error(`openapi.yaml:${getLineColLocation(location[0]).start.line}: ${message} (${location[0].pointer})`);
}
if (problems.length > 0) console.error("Inside { }, a text with a comma needs quotes.");
process.exit(problems.length > 0 ? 1 : 0);
