import { useQuery } from "@tanstack/react-query";
import { Form, Select, Space } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { InputNumber } from "../common/InputNumber";
import { useWords } from "../common/Words";

/** What the form holds of the changes. A field that was cleared is null or empty. */
export interface Changes {
  apart?: string[];
  withoutRules?: string[];
  /** A row of the policy table and its action, as ROW=ACTION. */
  policy?: string;
  reserve?: number | null;
  overcommit?: number | null;
}

/** The same as the server takes it. Empty if nothing is changed. */
export function requestOf({ apart, withoutRules, policy, reserve, overcommit }: Changes = {}): Schemas["WhatIf"] {
  const request: Schemas["WhatIf"] = {};
  const [row, action] = policy?.split("=") ?? [];
  if (apart?.length) request.rule = { kind: "apart", strict: true, vms: apart };
  if (withoutRules?.length) request.withoutRules = withoutRules;
  if (row) request.policy = { actions: { [row]: action as Schemas["PolicyAction"] } };
  if (typeof reserve === "number") request.settings = { reserve: { hosts: reserve } };
  if (overcommit) request.settings = { ...request.settings, memoryOvercommit: overcommit };
  return request;
}

/** Fields for rules, policy and settings that are played without being saved. */
export function WhatIfChanges({ cluster }: { cluster: string }) {
  const words = useWords();
  const params = { path: { cluster } };
  const present = useQuery({
    queryKey: ["what-if-changes", cluster],
    queryFn: async () => ({
      rules: unwrap("rules", await client.GET("/clusters/{cluster}/rules", { params })).items,
      rows: unwrap("policy", await client.GET("/clusters/{cluster}/policy", { params })).rows,
    }),
  });
  const field = (name: keyof Changes) => ({ name: ["changes", name], label: words.t(`whatIf.${name}`) });
  const actions = present.data?.rows
    .filter((row) => !row.locked)
    .map((row) => ({
      label: (["management", "storage", "business"] as const)
        .filter((plane) => row[plane] === "fault")
        .map((plane) => words.t(`policy.${plane}`))
        .join(" + "),
      options: row.choices.map((action) => ({ value: `${row.row}=${action}`, label: words.t(`policy.${action}`) })),
    }));
  return (
    <Space wrap size={[16, 0]} style={{ display: "flex" }}>
      <Form.Item {...field("apart")}>
        <Select mode="tags" open={false} suffixIcon={null} tokenSeparators={[",", "，", " "]} style={{ width: 240 }} />
      </Form.Item>
      <Form.Item {...field("withoutRules")}>
        <Select
          mode="multiple"
          style={{ width: 180 }}
          options={present.data?.rules.map(({ name }) => ({ value: name }))}
        />
      </Form.Item>
      <Form.Item {...field("policy")} extra={present.error?.message}>
        <Select allowClear style={{ width: 300 }} options={actions} />
      </Form.Item>
      <Form.Item {...field("reserve")}>
        <InputNumber min={0} max={3} precision={0} />
      </Form.Item>
      <Form.Item {...field("overcommit")}>
        <InputNumber min={0.1} max={10} step={0.1} />
      </Form.Item>
    </Space>
  );
}
