import { Button } from "antd";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { useLive } from "../api/store";
import { isActive } from "../model/tasks";
import { TaskList } from "./TaskList";

/** The events stand below, and must be in sight: only they tell of a crash. */
const shownAtFirst = 5;

/** The recent tasks of one thing. */
export function TasksOf({ subjectId }: { subjectId: string }) {
  const { t } = useTranslation();
  const [showsAll, setShowsAll] = useState(false);
  const all = useLive().tasks.filter((task) => task.subject.id === subjectId);
  const shown = all.filter((task, at) => showsAll || at < shownAtFirst || isActive(task));
  return (
    <>
      <TaskList tasks={shown} />
      {shown.length < all.length ? (
        <Button className="older" onClick={() => setShowsAll(true)}>
          {t("events.older")}
        </Button>
      ) : null}
    </>
  );
}
