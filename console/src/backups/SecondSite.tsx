import { useQuery } from "@tanstack/react-query";
import { Button, Select, Space } from "antd";
import { useState } from "react";
import { Allowed } from "../access/Allowed";
import { apiBase, client, type Schemas, unwrap } from "../api/client";
import { onlyIfNew } from "../api/edits";
import { useFormats } from "../i18n/format";
import { Action } from "./Action";
import { Listing, useItems, useText, useTime } from "./Listing";

type Plan = Schemas["RecoveryPlan"];
type Props = { repositories: string[]; onJob: () => void };
type Lists = "groups" | "networks" | "addresses";
type PlanForm = Omit<Schemas["RecoveryPlanChange"], Lists> & Partial<Record<Lists, string>> & { name: string };

const order = (plan: Plan) => plan.groups.map((group) => group.vms.join(", ")).join("; ");
const split = (list = "") => list.split(/[\s,，]+/).filter(Boolean);

/** Recovery plans on backups, and the site backups that carry them to a second site. */
export function SecondSite({ repositories, onJob }: Props) {
  const text = useText();
  const time = useTime();
  return (
    <>
      <h2>{text("plans")}</h2>
      <p className="toolbar">
        <EditPlan repositories={repositories} />
      </p>
      <Listing
        query={useItems(
          "plans",
          () => client.GET("/recovery-plans"),
          (plan) => !plan.site,
        )}
        rowKey={(plan) => plan.name}
        columns={{
          name: (plan) => <strong>{plan.name}</strong>,
          repository: (plan) => plan.repository,
          groups: order,
          planBackups: ({ check }) => (check ? <PlanCheck check={check} /> : "–"),
          lastRun: ({ lastRun }) =>
            lastRun ? (
              <>
                {[time(lastRun.queuedAt), text(lastRun.kind), text(lastRun.stage)].join(" · ")}
                <div className="text-fault">{lastRun.failure}</div>
              </>
            ) : (
              text("never")
            ),
        }}
        actions={(plan) => <PlanActions plan={plan} repositories={repositories} onJob={onJob} />}
      />
      <h2 style={{ margin: "24px 0 12px" }}>{text("siteBackups")}</h2>
      <SiteBackups repositories={repositories} onJob={onJob} />
    </>
  );
}

function PlanCheck({ check }: { check: NonNullable<Plan["check"]> }) {
  const text = useText();
  const time = useTime();
  const [oldest = null] = check.entries.flatMap((entry) => entry.takenAt ?? []).sort();
  return (
    <>
      {time(oldest)}
      {check.entries.map(({ vm, problem }) =>
        problem ? <div key={vm + problem} className="text-fault">{`${vm} · ${text(problem)}`}</div> : null,
      )}
      <div className="text-fault">{check.failure}</div>
    </>
  );
}

function PlanActions({ plan, repositories, onJob }: Props & { plan: Plan }) {
  const params = { path: { plan: plan.name } };
  return (
    <Space>
      <Action<{ cluster?: string }>
        word="drill"
        hint="drillHint"
        needs="operator"
        subject={plan.name}
        fields={[{ name: "cluster" }]}
        send={(body) => client.POST("/recovery-plans/{plan}/actions/drill", { params, body })}
        onDone={onJob}
      />
      <Action<{ cluster?: string; confirm: string }>
        word="recover"
        hint="recoverHint"
        needs="administrator"
        subject={plan.name}
        fields={[{ name: "confirm", required: true }, { name: "cluster" }]}
        send={(body) => client.POST("/recovery-plans/{plan}/actions/recover", { params, body })}
        onDone={onJob}
      />
      <EditPlan repositories={repositories} present={plan} />
      <Action
        word="remove"
        hint="removeHint"
        needs="administrator"
        subject={plan.name}
        send={() => client.DELETE("/recovery-plans/{plan}", { params })}
      />
    </Space>
  );
}

function EditPlan({ repositories, present }: { repositories: string[]; present?: Plan }) {
  return (
    <Action<PlanForm>
      {...(present ? { word: "change", subject: present.name } : { word: "addPlan" })}
      replaces={present && { item: present, list: () => client.GET("/recovery-plans") }}
      hint="planHint"
      needs="administrator"
      initial={
        present
          ? {
              ...present,
              groups: order(present),
              networks: present.networks.join(", "),
              addresses: present.addresses.join(", "),
            }
          : { repository: repositories[0] ?? "", waitSeconds: 300, maxAgeHours: 48 }
      }
      fields={[
        ...(present ? [] : [{ name: "name", required: true } as const]),
        { name: "repository", kind: repositories, required: true },
        { name: "groups", required: true },
        { name: "datastore" },
        { name: "networks" },
        { name: "addresses" },
        { name: "drillNetwork" },
        { name: "waitSeconds", kind: "number" },
        { name: "maxAgeHours", kind: "number" },
      ]}
      send={({ name, groups = "", networks, addresses, ...rest }) =>
        client.PUT("/recovery-plans/{plan}", {
          params: { path: { plan: present?.name ?? name }, ...onlyIfNew(!present) },
          body: {
            ...rest,
            groups: groups.split(/[;；]/).map((group) => ({ vms: split(group) })),
            networks: split(networks),
            addresses: split(addresses?.toLowerCase()),
          },
        })
      }
    />
  );
}

function SiteBackups({ repositories, onJob }: Props) {
  const text = useText();
  const time = useTime();
  const formats = useFormats();
  const [repository, setRepository] = useState(repositories[0] ?? "");
  const params = { path: { repository } };
  const stored = useQuery({
    queryKey: ["site-backups", repository],
    queryFn: async () =>
      unwrap("site backups", await client.GET("/backup-repositories/{repository}/site-backups", { params })).items,
    refetchOnWindowFocus: false,
    refetchOnMount: "always",
    retry: false,
  });
  return (
    <>
      <Space style={{ marginBottom: 16 }}>
        <Select
          aria-label={text("repository")}
          style={{ width: 200 }}
          value={repository}
          onChange={setRepository}
          options={repositories.map((value) => ({ value }))}
        />
        <Action
          word="backUp"
          needs="operator"
          send={() => client.POST("/backup-repositories/{repository}/site-backups", { params })}
          onDone={onJob}
        />
      </Space>
      <Listing
        query={stored}
        rowKey={(item) => item.id}
        columns={{
          time: (item) => time(item.takenAt),
          kind: (item) => text(item.kind),
          thisSite: (item) => (item.thisSite ? "✓" : "–"),
          size: (item) => formats.bytes(item.sizeBytes),
        }}
        actions={(item) => (
          <>
            {item.kind === "configuration" ? (
              <Action
                word="importPlans"
                hint="importHint"
                needs="administrator"
                subject={time(item.takenAt)}
                send={() =>
                  client.POST("/backup-repositories/{repository}/site-backups/{backup}/actions/import", {
                    params: { path: { repository, backup: item.id } },
                  })
                }
              />
            ) : null}
            <Allowed to="administrator">
              <Button
                size="small"
                download
                href={`${apiBase}/backup-repositories/${repository}/site-backups/${item.id}/content`}
              >
                {text("download")}
              </Button>
            </Allowed>
          </>
        )}
      />
    </>
  );
}
