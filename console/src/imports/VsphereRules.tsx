import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Flex, Form, Input, Popconfirm, Select, Space, Table } from "antd";
import { useState } from "react";
import { apiBase, ask, client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import type { Login } from "./LoginFields";

/** Sends one request of the preview. Returns the reason of a refusal, or null. */
async function refusalOf({
  method,
  path,
  body,
  onlyNew,
}: NonNullable<Schemas["VsphereSetting"]["request"]>): Promise<string | null> {
  const answer = await ask(
    new Request(location.origin + apiBase + path, {
      method,
      headers: { "Content-Type": "application/json", ...(onlyNew ? { "If-None-Match": "*" } : {}) },
      body: JSON.stringify(body),
    }),
  );
  return answer.ok ? null : String((await answer.json()).detail);
}

/** A vSphere cluster's settings beside what they become here. A refused setting keeps no other one out. */
export function VsphereRules({ login }: { login: Login }) {
  const words = useWords();
  const [results, setResults] = useState<Record<number, string | null>>({});
  const clusters = useQuery({
    queryKey: ["import-clusters"],
    queryFn: async () => unwrap("clusters", await client.GET("/clusters")).items,
  });
  const plan = useMutation({
    mutationFn: async ({ pairs, ...where }: { from: string; cluster: string; pairs: string[] }) => {
      setResults({});
      const names = pairs.map((pair) => ({ there: pair.replace(/=[^=]*$/, ""), here: pair.replace(/.*=/, "") }));
      const answer = await client.POST("/vsphere/rules/preview", {
        body: { ...login, ...where, names },
      });
      return unwrap("rules", answer).items.map((line, key) => ({ ...line, key }));
    },
  });
  const apply = useMutation({
    mutationFn: async () => {
      for (const { key, request } of plan.data ?? []) {
        if (!request || results[key] === null) continue;
        const refusal = await refusalOf(request);
        setResults((former) => ({ ...former, [key]: refusal }));
      }
    },
  });
  const error = clusters.error ?? plan.error ?? apply.error;
  return (
    <Flex vertical gap="middle">
      {clusters.data ? (
        <Form
          layout="vertical"
          disabled={apply.isPending}
          initialValues={{ from: "", pairs: [], cluster: clusters.data[0]?.name }}
          onValuesChange={() => plan.reset()}
          onFinish={plan.mutate}
        >
          <Flex gap="middle" wrap>
            <Form.Item name="from" label={words.t("imports.from")}>
              <Input />
            </Form.Item>
            <Form.Item name="cluster" label={words.t("imports.cluster")}>
              <Select options={clusters.data.map(({ name }) => ({ value: name }))} />
            </Form.Item>
            <Form.Item name="pairs" label={words.t("imports.names")} extra={words.t("imports.namesRule")}>
              <Select
                mode="tags"
                style={{ minWidth: 320 }}
                placeholder="esx1.example.com=host1"
                notFoundContent={null}
              />
            </Form.Item>
          </Flex>
          <Space>
            <Button htmlType="submit" loading={plan.isPending}>
              {words.t("imports.compare")}
            </Button>
            {plan.data?.some((line) => line.request) ? (
              <Popconfirm title={words.t("imports.applyAsk")} onConfirm={() => apply.mutate()}>
                <Button type="primary" loading={apply.isPending}>
                  {words.t("imports.apply")}
                </Button>
              </Popconfirm>
            ) : null}
          </Space>
        </Form>
      ) : null}
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {plan.data ? (
        <Table
          size="small"
          pagination={{ hideOnSinglePage: true, pageSize: 100, showSizeChanger: false }}
          dataSource={[...plan.data].sort((one, other) => Number(!results[one.key]) - Number(!results[other.key]))}
          columns={[
            { title: words.t("table.name"), dataIndex: "name" },
            { title: "vSphere", dataIndex: "vsphere", className: "wrap" },
            {
              title: "Holdfast",
              key: "holdfast",
              className: "wrap",
              render: (_, line) => (line.request ? line.holdfast : <em>{line.holdfast}</em>),
            },
            {
              title: words.t("table.state"),
              key: "result",
              className: "wrap",
              render: (_, { key }) =>
                results[key] === null ? words.t("imports.applied") : <span className="text-fault">{results[key]}</span>,
            },
          ]}
        />
      ) : null}
    </Flex>
  );
}
