import { useMutation, useQuery } from "@tanstack/react-query";
import { Alert, Button, Flex, Progress, Table } from "antd";
import { useState } from "react";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import { ResumeDialog } from "./ResumeDialog";

/** The manager's imports, which go on without this page. */
export function ImportJobs() {
  const words = useWords();
  const formats = useFormats();
  const [resumed, setResumed] = useState<string>();
  const jobs = useQuery({
    queryKey: ["imports"],
    queryFn: async () => unwrap("imports", await client.GET("/imports")).items,
    refetchInterval: 2000,
  });
  const cancel = useMutation({
    mutationFn: async (name: string) =>
      unwrap("cancel", await client.POST("/imports/{import}/actions/cancel", { params: { path: { import: name } } })),
  });
  const state = (job: Schemas["Import"]) => {
    if (job.state === "failed")
      return <span className="text-fault">{job.failure && formats.text(job.failure.text)}</span>;
    if (job.warning) return words.t("imports.noDrivers", { why: formats.text(job.warning.text) });
    if (job.state !== "running") return words.t(`imports.${job.state}`);
    // The guest has written here by then, so there is no way back.
    const hasStarted = job.step === "copy-behind";
    return (
      <Flex gap="middle" align="center">
        <span style={{ flex: "0 0 15em" }}>{words.t(`imports.step.${job.step}`, { defaultValue: job.step })}</span>
        <Progress aria-label={words.t("imports.title")} percent={job.percent} status="active" />
        <Button
          size="small"
          data-action="resume"
          disabled={job.step === "drivers"}
          onClick={() => setResumed(job.name)}
        >
          {words.t("imports.resume")}
        </Button>
        <Button
          size="small"
          disabled={hasStarted}
          title={hasStarted ? words.t("imports.noCancel") : undefined}
          onClick={() => cancel.mutate(job.name)}
        >
          {words.t("imports.cancel")}
        </Button>
      </Flex>
    );
  };
  const error = jobs.error ?? cancel.error;
  return (
    <>
      {error ? <Alert type="error" showIcon message={error.message} /> : null}
      {jobs.data?.length ? (
        <Table
          style={{ marginTop: 24 }}
          rowKey="name"
          size="middle"
          pagination={false}
          dataSource={jobs.data}
          columns={[
            { title: words.t("table.name"), dataIndex: "name", width: 240 },
            {
              title: words.t("table.state"),
              key: "state",
              className: "wrap",
              render: (_, job) => (
                <>
                  {state(job)}
                  {job.note ? <span className="cell-note">{formats.text(job.note.text)}</span> : null}
                </>
              ),
            },
          ]}
        />
      ) : null}
      {resumed ? <ResumeDialog name={resumed} onClose={() => setResumed(undefined)} /> : null}
    </>
  );
}
