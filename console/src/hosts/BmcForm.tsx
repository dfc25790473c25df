import { DeleteOutlined } from "@ant-design/icons";
import { AutoComplete, Button, Form, Input, Select } from "antd";
import { InputNumber } from "../common/InputNumber";
import "./hosts.css";
import { required } from "../common/FormDialog";
import { useWords } from "../common/Words";
import { type Bmc, isKept, kindNames, type TypedBmc } from "./bmc";

const trimmed = (typed: string) => typed.trim();
const mostOutlets = 8;
/** Any other agent of fence-agents can be typed. */
const commonAgents = ["apc_snmp", "apc", "eaton_snmp", "emerson", "ipdu", "raritan", "wti"];

/** The fields below `bmc` with which it is reached. */
export function BmcLogin({ password }: { password: "asked" | "kept" | "elsewhere" }) {
  const words = useWords();
  return (
    <>
      <div className="form-row">
        <Form.Item name={["bmc", "address"]} label={words.t("hostBmc.address")} rules={required} normalize={trimmed}>
          <Input />
        </Form.Item>
        <Form.Item name={["bmc", "port"]} label={words.t("hostBmc.port")}>
          <InputNumber min={1} max={65_535} precision={0} placeholder={words.t("outlets.usual")} />
        </Form.Item>
      </div>
      <div className="form-row">
        <Form.Item name={["bmc", "username"]} label={words.t("hostBmc.username")} rules={required}>
          <Input autoComplete="off" />
        </Form.Item>
        {password === "elsewhere" ? null : (
          <Form.Item
            name={["bmc", "password"]}
            label={words.t("hostBmc.password")}
            rules={[{ required: password === "asked" }]}
          >
            <Input.Password
              autoComplete="new-password"
              placeholder={password === "kept" ? words.t("outlets.kept") : ""}
            />
          </Form.Item>
        )}
      </div>
    </>
  );
}

/** All fields below `bmc`. */
export function BmcFields({ before }: { before?: Bmc | null }) {
  const words = useWords();
  const form = Form.useFormInstance();
  const typed: TypedBmc = Form.useWatch("bmc", form) ?? {};
  const kinds = ["auto", "redfish", "ipmi", "pdu"];
  return (
    <>
      <div className="form-row">
        <Form.Item name={["bmc", "kind"]} label={words.t("hostBmc.kind")}>
          <Select
            options={kinds.map((value) => ({ value, label: kindNames[value] ?? words.t(`hostBmc.${value}`) }))}
            onChange={() => form.setFieldValue(["bmc", "port"], null)}
          />
        </Form.Item>
        <Form.Item
          name={["bmc", "timeoutSeconds"]}
          label={words.t("hostBmc.timeout")}
          rules={[{ type: "number", min: 2, max: 120, required: before?.timeoutMillis !== undefined }]}
        >
          <InputNumber placeholder="20" suffix={words.t("clusterSettings.seconds")} />
        </Form.Item>
      </div>
      {typed.kind === "pdu" ? null : <BmcLogin password={isKept(typed, before) ? "kept" : "asked"} />}
      <Outlets isNeeded={typed.kind === "pdu"} stored={before?.outlets?.length ?? 0} />
    </>
  );
}

function Outlets({ isNeeded, stored }: { isNeeded: boolean; stored: number }) {
  const words = useWords();
  const validator = async (_: unknown, outlets?: unknown[]) => {
    if (isNeeded && !outlets?.length) throw new Error(words.t("outlets.missing"));
  };
  return (
    <Form.List name={["bmc", "outlets"]} rules={[{ validator }]}>
      {(rows, { add, remove }, { errors }) => (
        <>
          <p className="muted">{words.t("outlets.help")}</p>
          {rows.map(({ key, name }) => {
            const item = (field: string) => ({ name: [name, field], label: words.t(`outlets.${field}`) });
            return (
              <div key={key} className="host-outlet">
                <Form.Item {...item("agent")} rules={required} normalize={trimmed}>
                  <AutoComplete
                    options={commonAgents.map((value) => ({ value }))}
                    showSearch={{ filterOption: true }}
                  />
                </Form.Item>
                <Form.Item {...item("address")} rules={required} normalize={trimmed}>
                  <Input />
                </Form.Item>
                <Form.Item {...item("plug")} rules={required} normalize={trimmed}>
                  <Input />
                </Form.Item>
                <Button
                  type="text"
                  icon={<DeleteOutlined />}
                  aria-label={words.t("thing.remove")}
                  onClick={() => remove(name)}
                />
                <Form.Item {...item("username")}>
                  <Input autoComplete="off" />
                </Form.Item>
                <Form.Item {...item("password")}>
                  <Input.Password
                    autoComplete="new-password"
                    placeholder={key < stored ? words.t("outlets.kept") : ""}
                  />
                </Form.Item>
                <Form.Item {...item("port")}>
                  <InputNumber min={1} max={65_535} precision={0} placeholder={words.t("outlets.usual")} />
                </Form.Item>
              </div>
            );
          })}
          <Form.ErrorList className="text-fault" errors={errors} />
          <p>
            <Button disabled={rows.length >= mostOutlets} onClick={() => add({})}>
              {words.t("outlets.add")}
            </Button>
          </p>
        </>
      )}
    </Form.List>
  );
}
