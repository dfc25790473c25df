// The README's pictures: the cluster at the end of the day, and the failover that ends it.
import { named, newVm } from "./vms.mjs";

const english = "locale=en&theme=light";

function photographer({ shoot, page, scene }) {
  return async (name, path, look, prepare) => {
    await page.goto(`${scene.base}${path}${path.includes("?") ? "&" : "?"}${look}`);
    await page.locator('[data-tree="folder Shop"]').waitFor();
    await prepare();
    await page.mouse.move(0, 0);
    await page.waitForFunction(() => !document.querySelector(".ant-skeleton, .ant-spin-spinning"));
    await shoot(scene.pictures, name);
  };
}

export async function pictureCluster(given) {
  const { person, page, manager, scene } = given;
  const picture = photographer(given);
  const { name } = await named(manager, "/vms", newVm);
  await manager.patch(`/vms/${name}`, { tags: ["office"], notes: "Started from the rescue disc.", contact: "IT team" });
  await picture("vm", `/vms/${name}`, english, async () => {
    for (const folder of ["Shop", "Office"]) {
      const row = page.locator(`[data-tree="folder ${folder}"]`);
      if ((await row.getAttribute("aria-expanded")) === "false") await row.locator(".tree-fold").click();
    }
    await page.getByTestId("screen-picture").locator("img").waitFor();
  });
  await picture("overview", "/cluster", english, () => page.locator(`[data-vm="${name}"]`).waitFor());
  await picture("move-zh-dark", "/vms", "locale=zh&theme=dark", async () => {
    await person.rightClick(person.row("Web shop 01"), "move");
    await person.dialog().locator("tr.ant-table-row").first().waitFor();
  });
  await page.goto(`${scene.base}/?locale=${scene.locale}&theme=light`);
}

export async function pictureFailover(given) {
  const { page, manager } = given;
  const { id } = (await manager.get("/failovers")).items.find(({ verdict }) => verdict === "dead");
  await photographer(given)("failover", `/failovers/${id}`, english, () =>
    page.locator("[data-lane-vm]").first().waitFor(),
  );
}
