import { describe, expect, it } from "vitest";
import { withTitles } from "./titles";

const vms = [
  { name: "web-01", displayName: "Web shop" },
  { name: "mail", displayName: "邮件" },
];

describe("a sentence of the manager", () => {
  it("gets display names, but not within longer names and commands", () => {
    const text = {
      en: "web-01 lacks web-01-disk0. Type holdfast vm show web-01. Then start web-01.",
      zh: "web-01 缺少 web-01-disk0。请执行 holdfast vm show web-01。然后启动 web-01。",
    };
    expect(withTitles(text, "en", vms)).toBe(
      "Web shop lacks web-01-disk0. Type holdfast vm show web-01. Then start Web shop.",
    );
    expect(withTitles(text, "zh", vms)).toBe(
      "Web shop 缺少 web-01-disk0。请执行 holdfast vm show web-01。然后启动 Web shop。",
    );
  });

  it("names the VM of a snapshot, but keeps a path", () => {
    const said = "web-01/web-01, /srv/web-01/a";
    expect(withTitles({ en: said, zh: said }, "en", vms)).toBe("Web shop/web-01, /srv/web-01/a");
  });

  it("keeps a word that is also plain English, or another thing's name", () => {
    const text = { en: "No mail about mail was sent.", zh: "关于 mail 的通知未发出。" };
    expect(withTitles(text, "en", vms)).toBe(text.en);
    expect(withTitles(text, "zh", vms)).toBe("关于 邮件 的通知未发出。");
    expect(withTitles(text, "zh", vms, [{ name: "mail" }])).toBe(text.zh);
  });
});
