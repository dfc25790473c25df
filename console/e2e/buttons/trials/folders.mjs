import assert from "node:assert/strict";

const change = "folders PATCH /folders/{folder}";
const moveVm = "folders PATCH /vms/{vm}";
const grant = "FolderRoles PATCH /accounts/{account}";

const inTree = (person, row) => person.page.locator(`[data-tree="${row}"]`);

async function makeFolders(person, manager) {
  await person.rightClick(inTree(person, "vms"), "newFolder");
  await person.fill({ "table.name": "网上 商店" });
  const shop = await (await person.submit("folders POST /folders")).json();
  const other = await manager.post("/folders", { name: "Other" });
  await inTree(person, "folder Other").click();
  await person.page.locator("h1", { hasText: "Other" }).waitFor();
  await person.action("rename");
  await person.fill({ "table.name": "Test" });
  await person.submit(change);
  await person.action("move");
  await person.choose(person.field("folders.target"), shop.path);
  await person.submit(change);
  await person.action("quota");
  await person.fill({ "folders.vms": 2, "folders.memoryBytes": 0.5 });
  await person.submit(change);
  const [datastore] = (await manager.get(`/folders/${other.id}`)).datastores;
  await person.action("allowed");
  await person.choose(person.field("folders.datastores"), datastore.name);
  await person.picture("folder-allowed");
  await person.submit(change);
  const test = await manager.get(`/folders/${other.id}`);
  assert.deepEqual(test.allowed, { networks: null, datastores: [datastore.id], deviceLabels: null });
  await manager.patch(`/folders/${other.id}`, { allowed: { datastores: null } });
  assert.deepEqual([test.path, test.quota.vms, test.quota.memoryBytes], ["/网上 商店/Test", 2, 512 << 20]);
  return { shop, test };
}

/** Two VMs are dragged into a folder, and one is taken out by its menu. */
async function fillFolder(person, manager) {
  await inTree(person, "vm f-one").click({ modifiers: ["Control"] });
  await person.page.keyboard.press("Shift+ArrowDown");
  await person.press(moveVm, () => inTree(person, "vm f-one").dragTo(inTree(person, "folder Test")));
  await person.page.waitForSelector('[data-quota="vms"][data-full="true"]');
  await person.picture("folder");
  await person.rightClick(inTree(person, "vm f-two"), "moveToFolder");
  await person.choose(person.field("folders.target"), person.text("folders.top"));
  await person.submit(moveVm);
  assert.equal((await manager.get("/vms/f-one")).folder.name, "Test");
  assert.equal((await manager.get("/vms/f-two")).folder, null);
}

async function signInAs(person, manager, name) {
  await person.page.goto("about:blank");
  await person.page.context().clearCookies();
  await person.followLink(await manager.post(`/accounts/${name}/link`, {}));
}

/** A person whose only role is on the folder finds its VM, starts it, and sees nothing else. */
async function workInFolder(person, manager) {
  const { page } = person;
  await signInAs(person, manager, "zhao");
  await page.locator(".brand").click();
  await person.row("f-one").waitFor();
  await page.keyboard.press("Control+k");
  await page.keyboard.type("f-");
  await page.waitForSelector('.found[data-fresh="true"]');
  assert.deepEqual(await page.$$eval("[data-found]", (all) => all.map((one) => one.dataset.found)), [
    "vm f-one",
    "volume f-one-disk0",
  ]);
  await page.keyboard.press("Enter");
  await page.waitForURL("**/vms/f-one");
  await person.rightClick(inTree(person, "vm f-one"), "start");
  await manager.vmIs("f-one", "running");
  await page.locator('[data-notice="done"]', { hasText: ` · ${person.text("tasks.done")}` }).waitFor();
  await person.picture("folder-operator");
  assert.equal(await page.locator('[data-entry], [data-tree="hosts"], [data-tree="vm f-two"]').count(), 2);
  assert.deepEqual(await page.locator('[role="alert"]').allInnerTexts(), []);
}

export async function folders({ person, manager }) {
  await Promise.all([manager.addVm("f-one"), manager.addVm("f-two")]);
  await manager.post("/accounts", { name: "zhao", roles: ["viewer"] });
  await person.open("/vms");
  const { shop, test } = await makeFolders(person, manager);
  await fillFolder(person, manager);

  await person.tab("access.roles");
  const give = async (role) => {
    await person.choose(person.labelled(person.text("folders.account")).and(person.page.locator("input")), "zhao");
    await person.choose(person.labelled(person.text("folders.role")).and(person.page.locator("input")), role);
    await person.press(grant, person.button("folders.give"));
    await person.row(role).waitFor();
  };
  await give(person.text("access.role.viewer"));
  await person.press(grant, person.confirmed(person.button("folders.take")));
  await give(person.text("access.role.operator"));
  const word = `operator@${test.cluster.name}:${test.path}`;
  assert.deepEqual((await manager.get("/accounts/zhao")).roles, ["viewer", word]);

  await person.rightClick(inTree(person, `folder ${shop.name}`), "newFolder");
  await person.fill({ "table.name": "Empty" });
  const empty = await (await person.submit("folders POST /folders")).json();
  await person.rightClick(inTree(person, "folder Empty"), "delete");
  await person.press("folders DELETE /folders/{folder}", person.agree);
  await manager.gone(`/folders/${empty.id}`);

  await manager.patch("/accounts/zhao", { roles: [word] });
  await workInFolder(person, manager);
  await manager.delete("/accounts/zhao");
}
