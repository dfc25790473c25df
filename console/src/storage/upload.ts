import { ApiError, apiBase, client, NoAnswer, type Schemas, unwrap } from "../api/client";
import { tellWarnings } from "../api/warnings";
import { preferences } from "../app/preferences";
import { i18next } from "../i18n";

const firstPauseMillis = 2000;
const longestPauseMillis = 15_000;
/** Longer than a change of leader or the restart of a host's agent takes. */
const patienceMillis = 300_000;

type Volume = Schemas["Volume"];

interface Watcher {
  /** From 0 to 1. */
  onProgress: (share: number) => void;
  signal?: AbortSignal;
}

const codeOf = (problem: unknown) => (problem instanceof ApiError ? problem.problem?.code : undefined);

function mayPass(problem: unknown): boolean {
  if (!(problem instanceof ApiError)) return problem instanceof NoAnswer;
  // After a reset, Chromium may send the request again by itself, and the host is further by then.
  if (problem.problem?.field === "offset") return true;
  return (
    [0, 502, 503, 504].includes(problem.status) ||
    ["upload-broke-off", "volume-no-host"].includes(codeOf(problem) ?? "")
  );
}

/** Sends a file into a volume. After a break it goes on with what the host lacks. */
export async function send(volume: string, query: string, file: Blob, watcher: Watcher): Promise<Volume> {
  const { signal } = watcher;
  let offset = 0;
  let pauseMillis = firstPauseMillis;
  // Only a host's word is progress: the browser also counts what was thrown away.
  let waitedMillis = 0;
  for (let isFirst = true; ; isFirst = false) {
    let asked = Date.now();
    try {
      if (!isFirst) {
        const held = await heldOf(volume, signal);
        if (typeof held !== "number") {
          watcher.onProgress(1);
          return held;
        }
        if (held > offset) [waitedMillis, pauseMillis] = [0, firstPauseMillis];
        offset = held;
      }
      return await put(volume, query, file, offset, watcher).finally(() => {
        asked = Date.now();
      });
    } catch (problem) {
      signal?.throwIfAborted();
      // An earlier attempt may have been finished since the manager was asked.
      const isOvertaken = !isFirst && codeOf(problem) === "volume-done";
      if (!mayPass(problem) && !isOvertaken) throw problem;
      waitedMillis += Date.now() - asked + pauseMillis;
      if (waitedMillis > patienceMillis) throw codeOf(problem) ? problem : new Error(i18next.t("volume.uploadLost"));
    }
    await pause(pauseMillis, signal);
    pauseMillis = Math.min(2 * pauseMillis, longestPauseMillis);
  }
}

/** How many bytes have come. The volume itself, if only the answer to the upload was lost. */
async function heldOf(volume: string, signal?: AbortSignal): Promise<number | Volume> {
  const params = { path: { volume } };
  try {
    return unwrap("upload", await client.POST("/volumes/{volume}/actions/resume-upload", { params, signal })).offset;
  } catch (problem) {
    if (codeOf(problem) !== "volume-done") throw problem;
    const found = unwrap("volume", await client.GET("/volumes/{volume}", { params, signal }));
    // The manager says the same of a volume that somebody is deleting.
    if (found.stage !== "ready") throw new Error(i18next.t("volume.uploadDeleted"));
    return found;
  }
}

function pause(millis: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    setTimeout(resolve, millis);
    signal?.addEventListener("abort", () => reject(signal.reason));
  });
}

/** fetch() does not tell how much it has sent. */
function put(volume: string, query: string, file: Blob, offset: number, watcher: Watcher): Promise<Volume> {
  const { onProgress, signal } = watcher;
  const tell = (sent: number) => onProgress((offset + sent) / Math.max(1, file.size));
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open("PUT", `${apiBase}/volumes/${volume}/content?${query ? `${query}&` : ""}offset=${offset}`);
    request.setRequestHeader("Content-Type", "application/octet-stream");
    request.setRequestHeader("Accept-Language", preferences().locale);
    request.responseType = "json";
    request.upload.onprogress = (sent) => tell(sent.loaded);
    request.onload = () => {
      if (request.status >= 300) return reject(new ApiError(request.status, request.response, "upload"));
      tellWarnings(request.response);
      resolve(request.response);
    };
    request.onerror = () => reject(new ApiError(0, null, "upload"));
    request.onabort = () => reject(signal?.reason);
    signal?.throwIfAborted();
    signal?.addEventListener("abort", () => request.abort());
    tell(0);
    request.send(file.slice(offset));
  });
}
