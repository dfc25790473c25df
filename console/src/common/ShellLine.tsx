import { Typography } from "antd";
import "./panel.css";

/** A line to type into a shell, with a button that copies it. */
export function ShellLine({ line }: { line: string }) {
  return (
    <div className="shell-line">
      <code>{line}</code>
      <Typography.Text copyable={{ text: line }} />
    </div>
  );
}
