import { fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { show } from "../testing/render";
import { currentIdentity, identityIs, may } from "./identity";
import { SignInPage } from "./SignInPage";

const session = {
  name: "li.na",
  kind: "account",
  ends: null,
  hasPassword: true,
  secondFactor: false,
  source: "local",
  roles: ["operator"],
};

function answer(status: number, body: unknown) {
  const sent: Request[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    sent.push(request.clone());
    return new Response(JSON.stringify(body), { status, headers: { "content-type": "application/json" } });
  });
  return sent;
}

afterEach(() => vi.unstubAllGlobals());

describe("the sign-in page", () => {
  it.each([
    ["en", "User name", "Password"],
    ["zh", "用户名", "密码"],
  ] as const)("lets in with name and password (%s)", async (locale, name, password) => {
    const sent = answer(200, session);
    identityIs(null);
    await show(<SignInPage />, locale);
    fireEvent.change(screen.getByLabelText(name), { target: { value: "li.na" } });
    fireEvent.change(screen.getByLabelText(password), { target: { value: "correct horse" } });
    fireEvent.click(screen.getByTestId("sign-in"));
    await waitFor(() => expect(currentIdentity()?.name).toBe("li.na"));
    expect(await sent.find((request) => request.method === "POST")?.json()).toEqual({
      name: "li.na",
      password: "correct horse",
    });
  });

  it("shows why nobody was let in", async () => {
    answer(401, { type: "", title: "Not signed in", status: 401, detail: "Nobody was let in.", code: "x" });
    identityIs(null);
    await show(<SignInPage />);
    fireEvent.change(screen.getByLabelText("User name"), { target: { value: "li.na" } });
    fireEvent.change(screen.getByLabelText("Password"), { target: { value: "wrong" } });
    fireEvent.click(screen.getByRole("button", { name: "Sign in" }));
    expect((await screen.findByRole("alert")).textContent).toBe("Nobody was let in.");
    expect(currentIdentity()).toBeNull();
  });
});

describe("what somebody may do", () => {
  it("follows from the roles", () => {
    const as = (...roles: NonNullable<Parameters<typeof may>[0]>["roles"]) => ({
      ...session,
      kind: "account" as const,
      source: "local" as const,
      roles,
    });
    expect(may(as("administrator"), "operator")).toBe(true);
    expect(may(as("administrator"), "security-officer")).toBe(false);
    expect(may(as("auditor"), "viewer")).toBe(true);
    expect(may(as("viewer"), "operator")).toBe(false);
    expect(may(null, "viewer")).toBe(false);
  });
});
