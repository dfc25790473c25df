import { Tooltip } from "antd";
import { type KeyboardEvent, type ReactNode, useId, useRef, useState } from "react";

/** The pointer may cross the gap between an element and its tip. */
const graceMillis = 100;

/**
 * A tooltip that exists only while it is shown. The first page has hundreds, and each closed one of Ant Design costs
 * more than its element. Spread `owner` on an element, and put `tip` into it.
 */
export function useTip(content: ReactNode) {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const soon = (wanted: boolean) => () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(setOpen, graceMillis, wanted);
  };
  return {
    owner: {
      "data-tip": true,
      "aria-describedby": isOpen ? id : undefined,
      onMouseEnter: soon(true),
      onMouseLeave: soon(false),
      onFocus: soon(true),
      onBlur: soon(false),
      onKeyDown: (event: KeyboardEvent) => void (event.key === "Escape" && setOpen(false)),
    },
    tip: isOpen ? (
      <Tooltip open id={id} title={content}>
        <span className="tip-anchor" />
      </Tooltip>
    ) : null,
  };
}
