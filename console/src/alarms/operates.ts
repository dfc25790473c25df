import { may, useIdentity } from "../access/identity";

/** Whether the person is an operator of any object of this kind. A role on a folder or a tag holds only for VMs. */
export function useOperatesSomething(kind: "vm" | "other"): boolean {
  const who = useIdentity();
  if (kind === "other") return may(who, "operator", "some-cluster");
  return !!who?.roles.some((grant) => /^(operator|administrator)(@|$)/.test(grant));
}
