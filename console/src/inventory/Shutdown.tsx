import { Alert, Button, Checkbox, Form, InputNumber, Popconfirm } from "antd";
import { client, type Schemas, unwrap } from "../api/client";
import { useWords } from "../common/Words";
import { useFormats } from "../i18n/format";

type Vm = Schemas["Vm"];

function stop(body: { force: true } | { force: false; kill: false }) {
  return async (vm: string) =>
    unwrap("stop", await client.POST("/vms/{vm}/actions/stop", { params: { path: { vm } }, body }));
}

/** The two ways to end a guest. Both ask the person first, and only the second one ever cuts the power. */
export function StopButtons({
  name,
  disabled,
  onStop,
}: {
  name: string;
  disabled: boolean;
  onStop: (how: (vm: string) => Promise<unknown>) => void;
}) {
  const words = useWords();
  return (
    <>
      <Popconfirm
        disabled={disabled}
        title={words.t("shutdown.ask", { name })}
        onConfirm={() => onStop(stop({ force: false, kill: false }))}
      >
        <Button disabled={disabled}>{words.t("vmCard.stop")}</Button>
      </Popconfirm>
      <Popconfirm
        disabled={disabled}
        title={words.t("shutdown.powerOffAsk", { name })}
        okButtonProps={{ danger: true }}
        onConfirm={() => onStop(stop({ force: true }))}
      >
        <Button danger disabled={disabled}>
          {words.t("shutdown.powerOff")}
        </Button>
      </Popconfirm>
    </>
  );
}

/** A shutdown or a live move that is under way. */
export function UnderWay({ vm }: { vm: Vm }) {
  const words = useWords();
  const formats = useFormats();
  const memory = vm.move?.memory;
  if (vm.shutdown) {
    const seconds = formats.integer(vm.shutdown.graceMillis / 1000);
    const message = vm.shutdown.kill ? words.t("shutdown.kills", { seconds }) : words.t("shutdown.waits");
    return <Alert type="info" showIcon message={message} />;
  }
  if (!memory) return null;
  const message = words.t("shutdown.copying", {
    host: vm.move?.target?.name ?? "",
    rest: formats.bytes(memory.remainingBytes),
    total: formats.bytes(memory.totalBytes),
  });
  return <Alert type="info" showIcon message={message} />;
}

/** How long the guest may take, and whether Holdfast may end it for work on its host. */
export function ShutdownSettings({ vm, does }: { vm: Vm; does: (work: () => Promise<unknown>) => void }) {
  const words = useWords();
  return (
    <Form<{ seconds: number; mayPowerOff: boolean }>
      name="shutdown"
      layout="vertical"
      initialValues={{ seconds: (vm.shutdownGraceMillis ?? 60_000) / 1000, mayPowerOff: vm.mayPowerOff ?? false }}
      onFinish={({ seconds, mayPowerOff }) =>
        does(async () =>
          unwrap(
            "vm",
            await client.PATCH("/vms/{vm}", {
              params: { path: { vm: vm.id } },
              body: { shutdownGraceMillis: Math.round(seconds * 1000), mayPowerOff },
            }),
          ),
        )
      }
    >
      <Form.Item
        name="seconds"
        label={words.t("shutdown.grace")}
        rules={[{ required: true, type: "number", min: 1, max: 3600 }]}
      >
        <InputNumber />
      </Form.Item>
      <Form.Item name="mayPowerOff" valuePropName="checked">
        <Checkbox>{words.t("shutdown.mayPowerOff")}</Checkbox>
      </Form.Item>
      <Button htmlType="submit">{words.t("shutdown.save")}</Button>
    </Form>
  );
}
