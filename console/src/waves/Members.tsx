import { useMutation } from "@tanstack/react-query";
import { Alert, Button, Form, Input, Select } from "antd";
import { useId } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { nameProblem } from "../common/names";
import { useWords } from "../common/Words";
import { DeviceFields } from "../imports/DeviceFields";
import { loginFields, loginOf } from "../imports/LoginFields";
import { choicesOf, membersOf, mostVms, type Plan } from "./plan";

async function checkName(_: unknown, name?: string) {
  const problem = name && nameProblem(name);
  if (problem) throw new Error(problem);
}

/** The part of a wave's form that chooses its VMs from the vCenter, and says what each needs. */
export function Members({ knownNetworks }: { knownNetworks: readonly string[] }) {
  const { t } = useWords();
  const id = useId();
  const form = Form.useFormInstance<Plan>();
  const members: Plan["vms"] = Form.useWatch("vms", { form, preserve: true }) ?? [];
  const look = async (vm?: string): Promise<Schemas["VsphereVm"][]> => {
    const body = { ...loginOf(form.getFieldsValue()), vm, startAtOnce: true };
    return unwrap("vms", await client.POST("/vsphere/vms/preview", { body })).items;
  };
  const connect = useMutation({ mutationFn: () => look() });
  // A network that has no namesake here gets its line at once.
  const add = useMutation({
    mutationFn: look,
    onSuccess: ([vm]) => {
      const pairs: Plan["networks"] = form.getFieldValue("networks");
      const lacking = [...new Set(vm?.networks)].filter(
        (there) => !knownNetworks.includes(there) && !pairs.some((pair) => pair.there === there),
      );
      form.setFieldValue("networks", [...pairs, ...lacking.map((there) => ({ there }))]);
    },
  });
  const chosen = members.map(({ vm }) => vm);
  const choices = choicesOf(connect.data ?? []);
  const labelOf = (vm = "") => choices.find(({ value }) => value === vm)?.label ?? vm;
  const needsOne = async (_: unknown, vms: unknown[]) => {
    if (vms.length === 0) throw new Error(t("waves.noVm"));
  };
  return (
    <Form.List name="vms" rules={[{ validator: needsOne }]}>
      {(fields, _, { errors }) => (
        <>
          <Form.Item label={t("thing.vms")} htmlFor={id} help={errors[0]} validateStatus={errors[0] ? "error" : ""}>
            <div className="wave-choice">
              <Select
                id={id}
                mode="multiple"
                maxCount={mostVms}
                showSearch={{ optionFilterProp: "label" }}
                placeholder={t(connect.isSuccess ? "waves.choose" : "waves.connectFirst")}
                notFoundContent={connect.isSuccess ? undefined : t("waves.connectFirst")}
                value={chosen}
                options={choices}
                onChange={(vms) => form.setFieldValue("vms", membersOf(vms, form.getFieldValue("vms")))}
                onSelect={(vm) => add.mutate(vm)}
                onDeselect={() => add.reset()}
              />
              <Button
                loading={connect.isPending}
                onClick={() =>
                  form.validateFields(loginFields).then(
                    () => connect.mutate(),
                    () => undefined,
                  )
                }
              >
                {t("imports.connect")}
              </Button>
            </div>
          </Form.Item>
          {connect.error ? <Alert type="error" showIcon title={connect.error.message} /> : null}
          {add.error ? <Alert type="warning" showIcon title={add.error.message} /> : null}
          {fields.map(({ key, name: item }) => (
            <fieldset key={key} className="wave-member">
              <legend>{labelOf(chosen[item])}</legend>
              {/* A form sends only what has a field. */}
              <Form.Item name={[item, "vm"]} hidden>
                <Input />
              </Form.Item>
              <div className="form-row">
                <Form.Item name={[item, "after"]} label={t("waves.after")}>
                  <Select
                    mode="multiple"
                    options={chosen.filter((_, at) => at !== item).map((value) => ({ value, label: labelOf(value) }))}
                  />
                </Form.Item>
                <Form.Item name={[item, "name"]} label={t("waves.nameHere")} rules={[{ validator: checkName }]}>
                  <Input placeholder={t("waves.asThere")} />
                </Form.Item>
                <DeviceFields item={item} />
              </div>
            </fieldset>
          ))}
        </>
      )}
    </Form.List>
  );
}
