import { ReloadOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "antd";
import { ApiError, client, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";
import type { Vm } from "../model/types";
import { socketAddress } from "./useScreen";
import "./screen.css";

const lookMillis = 100;
const limitMillis = 15_000;

/** noVNC has no event for a frame. Its canvas is transparent until the first one is whole. */
function isDrawn(canvas: HTMLCanvasElement): boolean {
  const { width, height } = canvas;
  return width > 0 && height > 0 && !!canvas.getContext("2d")?.getImageData(width - 1, height - 1, 1, 1).data[3];
}

/** Takes one frame, and leaves. It sends no key, and other viewers stay. */
async function takePicture(vm: string, signal: AbortSignal) {
  const [{ default: Rfb }, answer] = await Promise.all([
    import("@novnc/novnc"),
    client.POST("/vms/{vm}/screen", { params: { path: { vm } } }),
  ]);
  const holder = document.createElement("div");
  const rfb = new Rfb(holder, socketAddress(unwrap("screen", answer).path), { shared: true });
  rfb.viewOnly = true;
  let isOpen = true;
  rfb.addEventListener("disconnect", () => {
    isOpen = false;
  });
  try {
    for (let waited = 0; isOpen && !signal.aborted && waited < limitMillis; waited += lookMillis) {
      const canvas = holder.querySelector("canvas");
      if (canvas && isDrawn(canvas)) return { source: canvas.toDataURL(), at: Date.now() };
      await new Promise((resolve) => setTimeout(resolve, lookMillis));
    }
    throw new Error("no frame");
  } finally {
    if (isOpen) rfb.disconnect();
  }
}

/** A still picture of a VM's screen, which leads to the screen itself. */
export function ScreenPicture({ vm }: { vm: Vm }) {
  const words = useWords();
  const formats = useFormats();
  const hasScreen = ["running", "stopping", "paused", "ioError"].includes(vm.state);
  // Each picture is a line of the audit trail, so none is taken unasked after the first.
  const picture = useQuery({
    queryKey: ["screen-picture", vm.id, vm.run],
    queryFn: ({ signal }) => takePicture(vm.id, signal),
    enabled: hasScreen,
    staleTime: "static",
    gcTime: 0,
    retry: false,
  });
  const { error, isFetching } = picture;
  const data = hasScreen && !error ? picture.data : undefined;
  const failure = error instanceof ApiError ? error.message : words.t("vmScreen.noPicture");
  const instead = hasScreen ? (error ? failure : words.t("screen.connecting")) : words.stateOf(vm);
  return (
    <figure className="screen-picture" data-testid="screen-picture">
      <Link
        to="/vms/$vmName/screen"
        params={{ vmName: vm.name }}
        title={words.t("screen.title", { name: vm.displayName })}
      >
        {data ? <img src={data.source} alt={words.t("screen.title", { name: vm.displayName })} /> : instead}
      </Link>
      {hasScreen ? (
        <figcaption>
          <span className="muted">{data ? words.t("vmScreen.pictureOf", { time: formats.time(data.at) }) : null}</span>
          <Button
            size="small"
            type="text"
            icon={<ReloadOutlined aria-hidden="true" />}
            disabled={isFetching}
            onClick={() => picture.refetch()}
          >
            {words.t("vmScreen.refresh")}
          </Button>
        </figcaption>
      ) : null}
    </figure>
  );
}
