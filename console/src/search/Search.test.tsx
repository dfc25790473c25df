import { fireEvent, screen, waitFor } from "@testing-library/react";
import { describe, expect, it, vi } from "vitest";
import { show } from "../testing/render";
import { Search } from "./Search";

function managerFindsWhatIsAsked() {
  vi.stubGlobal("fetch", async (request: Request) => {
    const name = new URL(request.url).searchParams.get("q");
    if (request.url.includes("/help/search.json")) {
      const section = { path: "guides/daily-work#live-migration", title: "Live migration", page: "Daily work" };
      return Response.json({ items: name === "migrat" ? [section] : [] });
    }
    if (name === "migrat") return Response.json({ items: [], total: 0 });
    const hit = { kind: "vm", id: name, name, displayName: name, matched: "tag", match: "shop" };
    return Response.json({ items: [{ ...hit, cluster: { id: "c1", name: "lab" } }], total: 31 });
  });
}

describe("the search", () => {
  it("opens what the last text finds, also when Enter comes before the answer", async () => {
    managerFindsWhatIsAsked();
    const { router } = await show(<Search />);
    const field = screen.getByRole("combobox");
    fireEvent.focus(field);
    fireEvent.change(field, { target: { value: "web" } });
    expect((await screen.findByRole("option")).textContent).toBe("webTag shop · VM");
    expect(screen.getByRole("status").textContent).toContain("30 more");
    fireEvent.change(field, { target: { value: "web2" } });
    fireEvent.keyDown(field, { key: "Enter" });
    await waitFor(() => expect(router.history.location.pathname).toBe("/vms/web2"));
  });

  it("finds a section of the manual, and opens it beside the console", async () => {
    managerFindsWhatIsAsked();
    const open = vi.spyOn(window, "open").mockReturnValue(null);
    await show(<Search />, "zh");
    const field = screen.getByRole("combobox");
    fireEvent.focus(field);
    fireEvent.change(field, { target: { value: "migrat" } });
    expect((await screen.findByRole("option")).textContent).toBe("Live migrationDaily work · 手册");
    fireEvent.keyDown(field, { key: "Enter" });
    await waitFor(() => expect(open.mock.calls[0]?.[0]).toBe("/help/guides/daily-work?locale=zh#live-migration"));
  });

  it("takes a slash, but not from a field or a guest's screen", async () => {
    const { container } = await show(
      <>
        <Search />
        <textarea />
        <canvas />
      </>,
    );
    for (const place of container.querySelectorAll("textarea, canvas")) fireEvent.keyDown(place, { key: "/" });
    expect(document.activeElement).not.toBe(screen.getByRole("combobox"));
    fireEvent.keyDown(document.body, { key: "/" });
    expect(document.activeElement).toBe(screen.getByRole("combobox"));
  });
});
