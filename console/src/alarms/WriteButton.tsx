import { useMutation, useQueryClient } from "@tanstack/react-query";
import { Button } from "antd";

/** A small write that needs no question. A refusal stands beside it. */
export function WriteButton({ label, write }: { label: string; write: () => Promise<unknown> }) {
  const queries = useQueryClient();
  const writing = useMutation({ mutationFn: write, onSettled: () => queries.invalidateQueries() });
  return (
    <>
      <Button size="small" loading={writing.isPending} onClick={() => writing.mutate()}>
        {label}
      </Button>
      {writing.error ? (
        <span role="alert" className="tone-fault cell-note">
          {writing.error.message}
        </span>
      ) : null}
    </>
  );
}
