// The daily tasks with folders, their people, and many VMs at once.
import assert from "node:assert/strict";
import { billing } from "./guest.mjs";
import { named } from "./vms.mjs";

const folder = "Finance";
const members = [billing.displayName, "Billing test"];

const inTree = ({ page }, row) => page.locator(`[data-tree="${row}"]`);
const folderOf = async (manager) => (await manager.get("/folders")).items.find(({ name }) => name === folder);

/** Chooses an action for these VMs in their list. */
async function forAll(names, action, { enter, person }) {
  await enter("vms");
  for (const name of names) await person.row(name).getByRole("checkbox").check();
  await person.action(action, person.page.getByTestId("vm-tools"));
}

async function signInAs(name, { person, page, manager }) {
  await page.goto("about:blank");
  await page.context().clearCookies();
  await person.followLink(await manager.post(`/accounts/${name}/link`, {}));
}

export const estateTasks = {
  async "folder with quota"({ part, send, person, manager }) {
    await part("folder", async () => {
      await person.rightClick(inTree(person, "vms"), "newFolder");
      await person.fill({ "table.name": folder });
      await send();
      await inTree(person, `folder ${folder}`).waitFor();
    });
    await part("quota", async () => {
      await person.rightClick(inTree(person, `folder ${folder}`), "quota");
      await person.fill({ "folders.vms": 3 });
      await send();
      assert.equal((await folderOf(manager)).quota.vms, 3);
    });
  },

  async "bulk move to a folder"(given) {
    const { part, send, person, manager } = given;
    await part("move two VMs", async () => {
      await forAll(members, "moveToFolder", given);
      await person.choose(person.field("folders.target"), `/${folder}`);
      await send();
      for (const name of members) await named(manager, "/vms", name, (vm) => vm.folder?.name === folder);
    });
  },

  async "role on a folder"({ part, person, page, manager }) {
    await manager.post("/accounts", { name: "qian", roles: [`viewer@default:/${folder}`] });
    await part("role on the folder", async () => {
      await inTree(person, `folder ${folder}`).click();
      await person.tab("access.roles");
      await person.choose(person.labelled(person.text("folders.account")).and(page.locator("input")), "qian");
      await person.button("folders.give").click();
      await manager.until("/accounts/qian", ({ roles }) => roles.includes(`operator@default:/${folder}`));
    });
  },

  async "VM as a restricted user"(given) {
    const { part, look, send, person, page, manager } = given;
    async function fillIn(name) {
      await person.button("newVm.button").click();
      await person.fill({ "table.name": name, "table.cpu": 1, "newVm.memory": 0.125, "newVm.disk": 0.25 });
    }
    async function work() {
      await signInAs("qian", given);
      await page.locator(".brand").click();
      await fillIn("Payroll");
      await send();
      await named(manager, "/vms", "Payroll", (vm) => vm.state === "running" && vm.folder.name === folder);
      for (const name of [...members, "Payroll"]) await person.row(name).waitFor();
      assert.equal(await page.locator("main tr.ant-table-row").count(), 3);

      await fillIn("One too many");
      await person.ok();
      await person.sees(folder, person.dialog().locator(".ant-alert-error"));
      await look("-quota");
      assert.equal((await folderOf(manager)).used.vms, 3);
    }
    await part("create within the quota", work);
    await signInAs("admin", given);
  },

  async "tag many VMs"(given) {
    const { part, send, person, manager } = given;
    await part("tag three VMs", async () => {
      const tagsOf = { "Web shop 01": "shop tier1", "Web shop 02": "shop tier1", [members[0]]: "tier1" };
      await forAll(Object.keys(tagsOf), "tags", given);
      await person.enter(person.field("list.addTags"), "tier1");
      await send();
      for (const [name, tags] of Object.entries(tagsOf))
        await named(manager, "/vms", name, (vm) => vm.tags.toSorted().join(" ") === tags);
    });
  },

  async "filter the audit by VM"({ part, enter, person, page }) {
    await part("audit", async () => {
      const rows = page.locator("main tr.ant-table-row");
      await enter("administration", "/audit");
      await rows.filter({ hasText: "Payroll" }).first().waitFor();
      await person.labelled(person.text("list.objectHint")).fill("Web shop 02");
      await page.keyboard.press("Enter");
      await rows.filter({ hasNotText: "Web shop 02" }).first().waitFor({ state: "detached" });
      await person.sees(/admin .*Web shop 02.*tier1/, rows);
    });
  },
};
