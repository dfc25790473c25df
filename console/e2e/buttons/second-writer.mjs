// Has each PUT and PATCH of a dialog meet a second writer, who sends the same request a moment earlier.
// The manager must refuse the dialog's own request. The page then gets the second writer's answer, so the trial goes on.
import assert from "node:assert/strict";

const api = "**/api/v1/**";
/** The manager counts a dialog's age back from the arrival of its request, which a busy machine delays. */
const wayMillis = 5000;
/** These are the person's own, or an upload. */
const unshared = /^\/api\/v1\/session\b|\/content$/;

const sharedEdit = (request) =>
  /^(PUT|PATCH)$/.test(request.method()) && !unshared.test(new URL(request.url()).pathname);

/** Such as `addTags`. Two of these merge. */
const undoesNothing = (request) =>
  request.method() === "PATCH" &&
  Object.keys(request.postDataJSON()).every((field) => /^(add|remove)[A-Z]/.test(field));

export const isSharedEdit = (call) => {
  const [, method, path] = call.split(" ");
  return /^(PUT|PATCH)$/.test(method) && !unshared.test(`/api/v1${path}`);
};

/** Runs `work`, while `handle(route)` answers each edit that the page sends. */
async function intercepting(page, handle, work) {
  const failure = Promise.withResolvers();
  const handled = [];
  let isOver = false;
  const handler = (route) =>
    isOver || !sharedEdit(route.request()) ? route.fallback() : handled.push(handle(route).catch(failure.reject));
  await page.route(api, handler);
  try {
    return await Promise.race([work(), failure.promise]);
  } finally {
    // A dialog for a selection may have sent its next edit already.
    isOver = true;
    await Promise.all(handled);
    await page.unroute(api, handler);
  }
}

async function meet(route, isOfDialog) {
  const request = route.request();
  const { "idempotency-key": key, ...headers } = request.headers();
  const [tab, age] = headers["holdfast-editor"].split(" ");
  const call = `${request.method()} ${request.url()} ${request.postData()}`;
  assert.ok(age || !isOfDialog, `${call} does not tell for how long its dialog has been open`);
  if (!age) return route.fallback();
  const began = Date.now();
  // With the dialog's age, so a refusal without a conflict still fails the trial.
  const first = await route.fetch({
    headers: { ...headers, "idempotency-key": `second-${key}`, "holdfast-editor": `second-${tab} ${age}` },
    maxRetries: 1,
  });
  if (first.ok()) {
    // The dialog has stayed open while the second writer was served.
    const own = await route.fetch({
      headers: { ...request.headers(), "holdfast-editor": `${tab} ${Number(age) + Date.now() - began + wayMillis}` },
      maxRetries: 1,
    });
    const refusal = headers["if-none-match"] ? "name-taken" : "changed-meanwhile";
    const outcome = own.ok() ? "saved" : (await own.json()).code;
    assert.equal(outcome, undoesNothing(request) ? "saved" : refusal, `after a second writer, ${call} gave ${outcome}`);
  }
  await route.fulfill({ response: first });
}

/** `isOfDialog`: the edits that `press` causes are known to come from a dialog. */
export const againstSecondWriter = (page, press, isOfDialog) =>
  intercepting(page, (route) => meet(route, isOfDialog), press);

/**
 * Answers the dialog's edit with a conflict, which the dialog must show. Nothing reaches the manager, so the next press
 * proves that the dialog has kept what was typed.
 */
export function showsConflict(page, dialog, press) {
  const json = { status: 409, code: "changed-meanwhile", title: "Conflict", detail: "A second writer was first." };
  return intercepting(
    page,
    (route) => route.fulfill({ status: 409, contentType: "application/problem+json", json }),
    async () => {
      await press();
      await dialog.getByText(json.detail).first().waitFor();
    },
  );
}
