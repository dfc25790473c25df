import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from "@tanstack/react-router";
import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { choose } from "../app/preferences";
import { HelpButton } from "./HelpButton";

it.each([
  ["/vms/web?tab=snapshots", "en", "/help/guides/snapshots?locale=en"],
  ["/vms/web?tab=events", "en", "/help/guides/virtual-machines?locale=en"],
  ["/audit", "zh", "/help/guides/accounts?locale=zh#the-audit-log"],
  ["/other", "en", "/help?locale=en"],
] as const)("the help of %s leads to its section", async (page, locale, address) => {
  choose({ locale });
  const root = createRootRoute({ component: HelpButton });
  const routes = ["/vms/$vmName", "/audit", "/other"].map((path) => createRoute({ getParentRoute: () => root, path }));
  const history = createMemoryHistory({ initialEntries: [page] });
  render(<RouterProvider router={createRouter({ routeTree: root.addChildren(routes), history }) as never} />);
  expect((await screen.findByRole("link")).getAttribute("href")).toBe(address);
});
