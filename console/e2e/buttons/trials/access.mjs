import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { certificate, ldapServer, webServer } from "../servers.mjs";

const password = "correct horse battery";

/** What an authenticator app shows now (RFC 6238). */
function codeOf(secret) {
  const step = Buffer.alloc(8);
  step.writeUInt32BE(Math.floor(Date.now() / 30_000), 4);
  const sum = createHmac("sha1", execFileSync("base32", ["-d"], { input: secret }))
    .update(step)
    .digest();
  return String((sum.readUInt32BE(sum.at(-1) & 15) & 0x7fffffff) % 1e6).padStart(6, "0");
}

async function signOut(person) {
  await person.page.click('[data-testid="account"]');
  await person.press("identity DELETE /session", person.button("access.signOut"));
  await person.button("access.signIn").waitFor();
}

async function openLink(person, manager, name) {
  const link = await manager.post(`/accounts/${name}/link`, {});
  await signOut(person);
  await person.press("identity POST /session", () => person.followLink(link));
}

async function passkey(person) {
  const { page } = person;
  const browser = await page.context().newCDPSession(page);
  await browser.send("WebAuthn.enable");
  const abilities = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  await browser.send("WebAuthn.addVirtualAuthenticator", {
    options: { protocol: "ctap2", transport: "internal", ...abilities },
  });
  await page.fill("#passkey-name", "laptop");
  await page.fill("#passkey-password", password);
  await person.press("passkeys POST /session/passkeys", person.button("access.passkey.add"));
  const remove = person.confirmed(person.button("access.remove"));
  await person.press("PasskeyForm DELETE /session/passkeys/{passkey}", remove);
  await page.waitForSelector('[data-testid="passkey"]', { state: "detached" });
}

export async function ownAccount({ person, manager }) {
  const { page } = person;
  await manager.post("/accounts", { name: "li.na", roles: ["viewer"] });
  await openLink(person, manager, "li.na");
  await person.sees(person.text("access.passwordNeeded"));
  await person.picture("first-password");
  await page.fill("#password-2", password);
  await page.fill("#password-3", password);
  await person.press("identity PUT /session/password", person.button("access.choosePassword"));
  await passkey(person);
  await person.press("SecondFactorForm POST /session/second-factor", person.button("access.factor.begin"));
  await page.fill("#factor-password", password);
  await page.fill("#factor-code", codeOf(await page.textContent("code.recovery")));
  await person.press("SecondFactorForm PUT /session/second-factor", person.button("access.factor.confirm"));
  await person.sees(person.text("access.factor.recovery"));

  await openLink(person, manager, "admin");
  await person.open("/accounts");
  const reset = person.confirmed(person.button("access.factor.reset", person.row("li.na")));
  await person.press("AccountsPage DELETE /accounts/{account}/second-factor", reset);
  assert.equal((await manager.get("/accounts/li.na")).secondFactor, false);
}

export async function accountsAndTokens({ person, manager }) {
  const add = async (key, name, calls) => {
    const adder = person.page.locator(".adder", { hasText: person.text(key) });
    await person.labelled(person.text("access.name"), adder).fill(name);
    assert.ok(await person.button(key).isDisabled(), "no role is chosen at first");
    await person.choose(adder.getByRole("combobox"), person.text("access.role.auditor"));
    await person.press(calls, person.button(key));
  };
  const remove = (name) => person.confirmed(person.button("access.remove", person.row(name)));
  await person.open("/accounts");
  await add("access.addAccount", "wang", ["AccountsPage POST /accounts", "AccountsPage POST /accounts/{account}/link"]);
  await person.sees("/sign-in#");
  assert.deepEqual((await manager.get("/accounts/wang")).roles, ["auditor"]);
  const switchOff = person.confirmed(person.button("access.disable", person.row("wang")));
  await person.press("AccountsPage PATCH /accounts/{account}", switchOff);
  await person.sees(person.text("access.state.disabled"), person.row("wang"));
  await person.press("AccountsPage DELETE /accounts/{account}", remove("wang"));
  await manager.gone("/accounts/wang");
  await add("access.addToken", "robot", "AccountsPage POST /tokens");
  await person.press("AccountsPage DELETE /tokens/{token}", remove("robot"));
  assert.deepEqual((await manager.get("/tokens")).items, []);

  await person.open("/accounts");
  const limits = person.labelled(person.text("access.idle.title"));
  await person.fill({ "access.idle.consoleMinutes": 45 }, limits);
  await person.press("IdleLimitsForm PATCH /idle-limits", person.button("vmCard.save", limits));
  assert.equal((await manager.get("/idle-limits")).consoleMinutes, 45);

  await person.open("/audit");
  await person.button("audit.settings").click();
  await person.fill({ "audit.retention": 400 });
  await person.press("AuditSettings PATCH /audit/settings", person.button("vmCard.save"));
  assert.equal((await manager.get("/audit/settings")).retentionDays, 400);
}

export async function directory({ person, manager }) {
  using ldap = await ldapServer(manager.directory("ldap"));
  await person.open("/accounts");
  const form = person.labelled(person.text("access.directory.title"));
  await person.enter(form.locator("#directory-servers"), ldap.url);
  await person.enter(form.locator("#directory-operator"), ldap.group);
  const fields = { base: ldap.base, bindName: ldap.reader, password: ldap.password, authority: ldap.authority };
  for (const [name, value] of Object.entries(fields)) await form.locator(`#directory-${name}`).fill(value);
  await person.press("DirectoryForm PUT /directory", person.button("access.directory.save", form));
  await person.page.fill("#directory-person", "chen");
  await person.press("DirectoryLookup POST /directory/actions/find", person.button("access.directory.find"));
  await person.sees(`uid=chen,${ldap.base} ${person.text("access.role.operator")}`);
  await person.press("DirectoryForm DELETE /directory", person.confirmed(person.button("access.directory.remove")));
  assert.deepEqual((await manager.get("/directory")).servers, []);
}

export async function openId({ person, manager }) {
  // Only what a provider says of itself. The manager's OpenIdSignInTest has the way back.
  using provider = await webServer("127.0.0.1", (request, issuer) =>
    request.url.startsWith("/authorize")
      ? "the provider's page"
      : JSON.stringify({
          issuer,
          authorization_endpoint: `${issuer}/authorize`,
          token_endpoint: `${issuer}/token`,
          jwks_uri: `${issuer}/keys`,
          response_types_supported: ["code"],
          subject_types_supported: ["public"],
          id_token_signing_alg_values_supported: ["RS256"],
        }),
  );
  await person.open("/accounts");
  const form = person.labelled(person.text("access.openid.title"));
  await form.locator("#openid-issuer").fill(provider.url);
  await form.locator("#openid-clientId").fill("holdfast");
  await person.enter(form.locator("#openid-operator"), "team");
  await person.press("OpenIdForm PUT /openid", person.button("access.directory.save", form));
  await signOut(person);
  await person.press("identity POST /session/openid", person.button("access.toOpenId"));
  await person.page.waitForURL((url) => url.href.startsWith(`${provider.url}/authorize`));
  await person.followLink(await manager.post("/accounts/admin/link", {}));
  await person.open("/accounts");
  await person.press("OpenIdForm DELETE /openid", person.confirmed(person.button("access.openid.remove")));
  assert.equal((await manager.get("/openid")).issuer, "");
}

export async function certificates({ person, manager }) {
  const { chain, key } = certificate(manager.directory("https"));
  await person.open("/accounts");
  await person.page.fill("#web-certificate", chain);
  await person.page.fill("#web-key", key);
  await person.press("CertificateForm PUT /certificate", person.button("access.certificate.install"));
  assert.ok((await manager.get("/certificate")).installed);
  const remove = person.button("access.remove", person.page.locator('[data-testid="certificate"]'));
  await person.press("CertificateForm DELETE /certificate", person.confirmed(remove));
  const { pem } = await manager.get("/authority");
  await person.press("AuthoritySection POST /authority/change", person.confirmed(person.button("access.ca.change")));
  await manager.until("/authority", (authority) => authority.step !== "done" || authority.pem !== pem);
}
certificates.last = true;
