import createClient from "openapi-fetch";
import { preferences } from "../app/preferences";
import { i18next } from "../i18n";
import { connection } from "./connection";
import { noteRefusal, withEditor } from "./editor";
import type { ExactClient } from "./exact";
import { isUsed } from "./lapse";
import { once } from "./once";
import { inConsoleWords } from "./refusals";
import type { components, paths } from "./schema";
import { tellWarnings } from "./warnings";

export type Schemas = components["schemas"];

/** An answer later than this counts as none: the person must hear of it, and the next poll may fare better. */
const answerMillis = 4000;
/** These take their time: a mail server, a vCenter, a host that reads a repository, and leases that must expire. */
const slow =
  /\/(actions\/(test|retire|resume(-upload)?)|vsphere\/\w+\/preview|(datastore-)?imports)$|\/backup-repositories\/[^/]+\//;
const testMillis = 60_000;
/** What changes something may have to wait for a host. */
const writeMillis = 20_000;
/** For these, the manager tries a BMC in two ways, has a server mounted or a shared disk zeroed, or reads a wave. */
const probing = /\/(hosts(\/[^/]+)?|datastores|disks|waves\/[^/]+(\/preview|\/actions\/(test|cut-over))?)$/;
const probeMillis = 300_000;

/** The browser's own words for this are English, and hide that a write may have arrived. */
export class NoAnswer extends Error {
  constructor(isWrite: boolean) {
    super(i18next.t(isWrite ? "actions.noAnswer" : "actions.noAnswerToRead"));
    this.name = "NoAnswer";
  }
}

/** With all of its body, which can break off too. */
async function wholeAnswer(request: Request, signal: AbortSignal): Promise<Response> {
  try {
    const response = await fetch(new Request(request, { signal }));
    const body = await response.arrayBuffer();
    return new Response(body.byteLength ? body : null, { status: response.status, headers: response.headers });
  } catch (failure) {
    const isCancelled = request.signal.aborted && request.signal.reason?.name !== "TimeoutError";
    throw isCancelled ? failure : new NoAnswer(request.method !== "GET");
  }
}

/** Every request of the console but an upload passes here. */
export const ask = (request: Request) =>
  request.method === "GET" ? fetchWithLimit(request) : once(withEditor(request), fetchWithLimit);

async function fetchWithLimit(request: Request): Promise<Response> {
  const isWrite = request.method !== "GET";
  const usual = isWrite ? writeMillis : answerMillis;
  const limit = isWrite && probing.test(request.url) ? probeMillis : slow.test(request.url) ? testMillis : usual;
  const signal = AbortSignal.any([request.signal, AbortSignal.timeout(limit)]);
  // The person's choice counts, not the browser's language.
  request.headers.set("Accept-Language", preferences().locale);
  request.headers.set("Holdfast-Console", isUsed() ? "used" : "idle");
  const response = await wholeAnswer(request, signal);
  // An error of the manager is contact too; a gateway's is not.
  if (response.status < 502) connection.contact();
  if (response.status === 401 && !request.url.endsWith("/session")) {
    const goesOn = refused();
    // A failed read would take an open form from its page.
    if (!isWrite && (await goesOn)) return fetchWithLimit(request);
  }
  if (isWrite && response.ok && response.headers.get("Content-Type")?.includes("json"))
    await response
      .clone()
      .json()
      .then(tellWarnings, () => undefined);
  if (isWrite && response.status === 409)
    await response
      .clone()
      .json()
      .then(
        (problem: Schemas["Problem"]) => noteRefusal(problem.code),
        () => undefined,
      );
  return response;
}

let refused: () => Promise<boolean> = async () => false;

/** What is done when the manager wants to know anew who asks. True: the person has signed in again. */
export function whenRefused(act: () => Promise<boolean>): void {
  refused = act;
}

export const apiBase = "/api/v1";

export const client = createClient<paths>({
  baseUrl: typeof location === "undefined" ? apiBase : `${location.origin}${apiBase}`,
  fetch: ask,
}) as ExactClient;

/** What a request failed with, as the manager explains it. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly problem: Schemas["Problem"] | null,
    what: string,
  ) {
    super((problem && inConsoleWords(problem)) ?? problem?.title ?? `${what}: HTTP ${status}`);
    this.name = "ApiError";
  }
}

/** A request that waits for a second person has not failed. */
export function alertType(error: unknown): "error" | "info" {
  return error instanceof ApiError && error.problem?.code === "second-person" ? "info" : "error";
}

/** Stands for an answer without data, to work that the manager has only begun. */
const goesOn = {};
const begun = new WeakSet<object>([goesOn]);

const isAccepted = ({ status, headers }: Response) => status === 202 || headers.has("Holdfast-Task");

/** Whether this result of `unwrap` or `succeed` is of work that has not ended. */
export const isBegun = (result: unknown) =>
  typeof result === "object" && result !== null && (begun.has(result) || "taskId" in result);

/** The data of an openapi-fetch answer, or an ApiError. */
export function unwrap<T>(what: string, answer: { data?: T; error?: unknown; response: Response }): T {
  if (answer.data instanceof Object && isAccepted(answer.response)) begun.add(answer.data);
  if (answer.data !== undefined && answer.response.ok) return answer.data;
  throw new ApiError(answer.response.status, (answer.error as Schemas["Problem"] | undefined) ?? null, what);
}

/** The same for an answer without data. An action returns the result, so that its notice is true. */
export function succeed(what: string, answer: { error?: unknown; response: Response }): unknown {
  unwrap(what, { ...answer, data: true });
  return isAccepted(answer.response) ? goesOn : undefined;
}
