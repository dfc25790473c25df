import { cleanup, configure } from "@testing-library/react";
import { afterAll, afterEach, beforeEach, vi } from "vitest";
import { identityIs } from "../access/identity";

// The default of one second is too short while other tests take the processors.
configure({ asyncUtilTimeout: 15_000 });

beforeEach(() =>
  identityIs({
    name: "test",
    kind: "account",
    ends: null,
    hasPassword: true,
    secondFactor: false,
    source: "local",
    roles: ["administrator", "security-officer", "auditor"],
  }),
);

afterEach(() => cleanup());

// Test files share the DOM and the libraries, but each gets the console's own modules afresh, with all their state.
afterAll(() => {
  vi.useRealTimers();
  vi.resetModules();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, "", "/");
  document.body.replaceChildren();
});
