import { useMutation } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button, Popconfirm } from "antd";
import { memo } from "react";
import { useTranslation } from "react-i18next";
import { placeOf, useMay } from "../access/identity";
import { useOutcome } from "../actions";
import { client, succeed } from "../api/client";
import { useVm } from "../api/vms";
import { addressOf } from "../common/addresses";
import { Sentence } from "../common/Sentence";
import { useFormats } from "../i18n/format";
import { isActive, type Task } from "../model/tasks";
import { TaskProgress, TaskState } from "./TaskState";
import "./tasks.css";

export function TaskList({ tasks }: { tasks: readonly Task[] }) {
  const { t } = useTranslation();
  if (tasks.length === 0) return <p className="muted task-none">{t("tasks.none")}</p>;
  return (
    <ul className="task-list" aria-label={t("tasks.title")}>
      {tasks.map((task) => (
        <TaskRow key={task.id} task={task} />
      ))}
    </ul>
  );
}

const TaskRow = memo(function TaskRow({ task }: { task: Task }) {
  const formats = useFormats();
  const title = <Sentence text={task.title} />;
  const note = task.failure ?? task.warning ?? (isActive(task) ? task.step : null);
  const { type } = task.subject;
  const hasPage = type === "vm" || type === "host" || type === "cluster";
  return (
    <li data-task={task.id}>
      {hasPage ? <Link to={addressOf(type, task.subject)}>{title}</Link> : <span>{title}</span>}
      <TaskState task={task} />
      <div className="task-detail">
        <TaskProgress task={task} />
        {note ? (
          <span className={task.state === "failed" ? "text-fault" : ""}>
            <Sentence text={note} />
          </span>
        ) : null}
        {task.cancellable ? <Cancel task={task} /> : null}
      </div>
      <span className="muted">{task.actor}</span>
      <span className="muted">{formats.dateTime(Date.parse(task.endedAt ?? task.startedAt))}</span>
    </li>
  );
});

function Cancel({ task }: { task: Task }) {
  const { t } = useTranslation();
  const outcome = useOutcome();
  const vm = useVm(task.subject.type === "vm" ? task.subject.id : null, false);
  const allowed = useMay(
    task.kind === "import" ? "administrator" : "operator",
    task.cluster ? placeOf(vm ?? { id: task.cluster }) : "everywhere",
  );
  const cancel = useMutation({
    mutationFn: async () =>
      succeed("cancel", await client.POST("/tasks/{task}/actions/cancel", { params: { path: { task: task.id } } })),
    onError: (error) => outcome.failed(t("tasks.notCancelled"), error),
  });
  if (!allowed) return null;
  return (
    <Popconfirm
      title={t("tasks.ask")}
      okText={t("tasks.cancel")}
      cancelText={t("tasks.keep")}
      onConfirm={() => cancel.mutate()}
    >
      <Button size="small" loading={cancel.isPending}>
        {t("tasks.cancel")}
      </Button>
    </Popconfirm>
  );
}
