import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Checkbox, Form, Radio, Select, Space, Table } from "antd";
import "./readiness.css";
import { nameOf } from "../actions";
import { client, type Schemas, unwrap } from "../api/client";
import { useLive } from "../api/store";
import { StatusGlyph } from "../common/StatusGlyph";
import { useHostChoice } from "../common/useHostChoice";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { PageOfCluster } from "./PageOfCluster";
import { type Changes, requestOf, WhatIfChanges } from "./WhatIfChanges";

type Question = Schemas["WhatIf"] & { tryChanges?: boolean; changes?: Changes };

const planes = ["power", "management", "storage", "business"];
const choices = (names: readonly (string | undefined)[]) =>
  [...new Set(names)]
    .filter(Boolean)
    .sort()
    .map((name) => ({ value: name, label: name }));

/** Plays a failure on a copy of the cluster, and shows what would become of each virtual machine. */
export function WhatIfPage() {
  const words = useWords();
  return <PageOfCluster title={words.t("page.whatIf")} Content={Play} />;
}

function Play({ cluster }: { cluster: string }) {
  const words = useWords();
  const [form] = Form.useForm<Question>();
  const asked = Form.useWatch([], form);
  const plane = asked?.plane ?? "power";
  const params = { query: { cluster } };
  const parts = useQuery({
    queryKey: ["what-if", cluster],
    queryFn: async () => ({
      switches: unwrap("switches", await client.GET("/clusters/{cluster}/switches", { params: { path: { cluster } } }))
        .items,
      datastores: unwrap("datastores", await client.GET("/datastores", { params })).items,
    }),
  });
  const play = useMutation({
    mutationFn: async ({ tryChanges: _, changes, ...failure }: Question) =>
      unwrap(
        "what-if",
        await client.POST("/clusters/{cluster}/what-if/preview", {
          params: { path: { cluster } },
          body: { ...failure, ...requestOf(changes) },
        }),
      ),
  });
  const { hosts, searching } = useHostChoice(cluster);
  const { racks = [], sites = [], networks = [] } = useLive().clusters.find(({ id }) => id === cluster) ?? {};
  const { datastores = [], switches = [] } = parts.data ?? {};
  const error = play.error ?? parts.error;
  const one = (name: keyof Question, names: readonly (string | undefined)[]) => (
    <Form.Item key={name} name={name} label={words.t(`whatIf.${name}`, { defaultValue: name })}>
      <Select allowClear style={{ width: 180 }} options={choices(names)} />
    </Form.Item>
  );
  const flag = (name: "leader" | "standby" | "bmcSurvives" | "tryChanges") => (
    <Form.Item name={name} valuePropName="checked" noStyle>
      <Checkbox>{words.t(`whatIf.${name}`)}</Checkbox>
    </Form.Item>
  );
  const hasChanges = asked?.tryChanges && Object.keys(requestOf(asked.changes)).length > 0;
  const hasFailure =
    plane !== "power" || asked?.hosts?.length || asked?.site || asked?.rack || asked?.leader || asked?.standby;
  const isEmpty = (!hasChanges && !hasFailure) || (plane === "link" && !asked?.site);
  return (
    <>
      <section className="ready-card">
        <Form
          form={form}
          layout="vertical"
          initialValues={{ plane: "power" }}
          onValuesChange={play.reset}
          onFinish={play.mutate}
        >
          <p className="muted">{words.t("whatIf.intro")}</p>
          <Space wrap size={[16, 0]} style={{ display: "flex" }}>
            <Form.Item name="plane" label={words.t("whatIf.plane")}>
              <Radio.Group
                optionType="button"
                options={[
                  ...planes.map((value) => ({ value, label: words.plane(value) })),
                  { value: "networks", label: words.t("whatIf.networks") },
                  ...(sites.length > 1 ? [{ value: "link", label: words.t("whatIf.link") }] : []),
                ]}
              />
            </Form.Item>
            <Form.Item name="hosts" label={words.t("whatIf.hosts")}>
              <Select
                mode="multiple"
                style={{ width: 280 }}
                placeholder={
                  plane === "power" || plane === "link" || asked?.site || asked?.rack ? "" : words.t("whatIf.allHosts")
                }
                {...searching}
                options={hosts.map(({ name }) => ({ value: name }))}
              />
            </Form.Item>
            {racks.length > 0 ? one("rack", racks) : null}
            {sites.length > 0 ? one("site", sites) : null}
            {plane === "storage"
              ? one(
                  "datastore",
                  datastores.map(({ name }) => name),
                )
              : null}
            {plane === "business" && switches.length > 0
              ? one(
                  "switch",
                  switches.map(({ name }) => name),
                )
              : null}
            {plane === "business" ? one("network", networks) : null}
          </Space>
          {asked?.tryChanges ? <WhatIfChanges cluster={cluster} /> : null}
          <Space wrap size={16}>
            <Button type="primary" htmlType="submit" disabled={isEmpty} loading={play.isPending}>
              {words.t("whatIf.play")}
            </Button>
            {flag("leader")}
            {flag("standby")}
            {plane === "power" || plane === "networks" ? flag("bmcSurvives") : null}
            {flag("tryChanges")}
          </Space>
        </Form>
      </section>
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {play.data ? <PredictionView prediction={play.data} /> : null}
    </>
  );
}

export function PredictionView({ prediction }: { prediction: Schemas["Prediction"] }) {
  const words = useWords();
  const formats = useFormats();
  const cutOff = prediction.vms.filter((vm) => vm.runsOn).length;
  const down = prediction.vms.filter((vm) => vm.staysDown).length - cutOff;
  const losses = [
    down > 0 ? words.t("whatIf.down", { count: down }) : "",
    cutOff > 0 ? words.t("whatIf.cutOff", { count: cutOff }) : "",
  ]
    .join(" ")
    .trim();
  const light = losses ? "fault" : prediction.complete ? "ok" : "unknown";
  const well = words.t(prediction.vms.length === 0 ? "whatIf.unaffected" : "whatIf.allBack");
  const pagination = { defaultPageSize: 50, hideOnSinglePage: true };
  return (
    <>
      <p className={`ready-verdict tone-${light}`} role="status">
        <StatusGlyph light={light} size={16} />
        <strong>{losses || well}</strong>
        <span>{words.t(prediction.complete ? "whatIf.estimate" : "whatIf.unfinished")}</span>
      </p>
      {[...(prediction.reserve ? [prediction.reserve] : []), ...(prediction.services ?? [])].map(({ state, text }) => (
        <Alert
          key={text.en}
          showIcon
          style={{ marginBottom: 16 }}
          type={state === "ok" ? "success" : "warning"}
          message={formats.text(text)}
        />
      ))}
      <div className="ready-subjects">
        <section className="ready-card">
          <h2>{words.t("page.vms")}</h2>
          <Table<(typeof prediction.vms)[number]>
            size="small"
            rowKey={(row) => row.vm.id}
            dataSource={prediction.vms}
            pagination={pagination}
            columns={[
              { title: words.t("table.name"), dataIndex: "vm", render: (vm: Schemas["Reference"]) => nameOf(vm) },
              { title: words.t("whatIf.from"), dataIndex: ["from", "name"], width: 110 },
              { title: words.t("whatIf.to"), dataIndex: ["to", "name"], width: 110 },
              {
                title: words.t("whatIf.downtime"),
                render: (_, row) =>
                  row.staysDown
                    ? words.t(row.runsOn ? "whatIf.runsOn" : "whatIf.staysDown", {
                        why: formats.text(row.staysDown.text),
                      })
                    : formats.duration(row.downMillis ?? 0),
              },
            ]}
          />
        </section>
        <section className="ready-card">
          <h2>{words.t("whatIf.timeline")}</h2>
          <Table
            size="small"
            dataSource={prediction.timeline.map((line, key) => ({ ...line, key }))}
            pagination={pagination}
            columns={[
              { title: words.t("events.time"), width: 110, render: (_, line) => formats.duration(line.afterMillis) },
              { title: words.t("events.text"), render: (_, line) => formats.text(line.text) },
            ]}
          />
        </section>
      </div>
    </>
  );
}
