import type { Text } from "../model/types";

// BMCs, the kernel and the lease keeper give their reasons in English. The Chinese text says what a reason means. It
// keeps the original too, for a search or the vendor's support.

type Meanings = readonly (readonly [RegExp, string])[];

const ofBmc: Meanings = [
  [/certificate/i, "BMC 的证书有问题"],
  [/user name|password|log.?in|unauthorized/i, "BMC 拒绝了用户名或密码"],
  [/may not|privilege|forbidden/i, "BMC 用户无权控制电源"],
  [/cipher/i, "与 BMC 没有共同的加密套件"],
  [/session/i, "无法建立 BMC 会话"],
  [/outlet|fence_/i, "无法读取 PDU 插座"],
  [/no answer|timed? ?out|refused|unreachable/i, "BMC 无应答"],
];

const ofLease: Meanings = [
  [/no renewal yet/, "尚未续约"],
  [/keeper/, "租约守护进程未运行或无响应"],
  [/is over/, "租约已失效，正在等待虚拟机结束"],
  [/laid out/, "租约区尚未初始化"],
  [/belongs to|unreadable/, "租约区不匹配，请检查 LUN 或路径"],
  [/older value/, "租约槽位被写入了旧值"],
  [/no space|quota/i, "存储空间已满"],
  [/permission|read-only|reservation/i, "存储拒绝写入"],
  [/mount|no such|stale/i, "存储未挂载，或路径不存在"],
  [/input\/output|timed? ?out|reached|answer/i, "存储无应答或读写出错"],
];

function explained(raw: string, meanings: Meanings, otherwise: string): Text {
  const [, meaning = otherwise] = meanings.find(([pattern]) => pattern.test(raw)) ?? [];
  return { en: raw, zh: `${meaning}（原文：${raw}）` };
}

export const bmcError = (raw: string) => explained(raw, ofBmc, "读取电源状态失败");
export const leaseError = (raw: string) => explained(raw, ofLease, "续约失败");
