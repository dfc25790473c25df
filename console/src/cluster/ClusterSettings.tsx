import { Checkbox, Form, Input, Select } from "antd";
import { useState } from "react";
import { placeOf, useMay } from "../access/identity";
import { client, type Schemas, unwrap } from "../api/client";
import { FormDialog, required } from "../common/FormDialog";
import { InputNumber } from "../common/InputNumber";
import { nameRules } from "../common/names";
import { ChangeButton, Lines, Panel } from "../common/Panel";
import { useWords } from "../common/Words";
import { HostMemoryButton } from "../readiness/HostMemoryForm";
import { changeOf, flatSettings, type Setting, type Settings, settingGroups } from "./settings";

export function ClusterSettings({ raw }: { raw: Schemas["Cluster"] }) {
  const words = useWords();
  const mayChange = useMay("administrator", placeOf(raw));
  const [edited, setEdited] = useState<{ group: string; before: Settings }>();
  const present = flatSettings(raw);
  const shown = ({ key, choices, unit, isFlag, whenEmpty }: Setting) => {
    const value = present[key];
    if (value === undefined) return null;
    if (whenEmpty && !value) return words.t(`clusterSettings.${whenEmpty}`);
    if (isFlag) return words.t(value ? "thing.yes" : "thing.no");
    if (choices) return words.t(`clusterSettings.choice.${value}`, { defaultValue: String(value) });
    if (unit === "seconds") return `${Number(value) / 1000} ${words.t("clusterSettings.seconds")}`;
    return unit === "percent" ? `${value} %` : String(value);
  };
  return (
    <div className="panels">
      {Object.entries(settingGroups).map(([group, settings]) => {
        const title = words.t(`clusterSettings.${group}`);
        const change = <ChangeButton what={title} onClick={() => setEdited({ group, before: present })} />;
        return (
          <Panel
            key={group}
            title={title}
            extra={
              <>
                {group === "placement" ? <HostMemoryButton cluster={raw.id} /> : null}
                {mayChange ? change : null}
              </>
            }
          >
            <Lines lines={settings.map((setting) => [words.t(`clusterSettings.${setting.key}`), shown(setting)])} />
          </Panel>
        );
      })}
      {edited ? <SettingsDialog {...edited} onClose={() => setEdited(undefined)} /> : null}
    </div>
  );
}

function SettingsDialog({ group, before, onClose }: { group: string; before: Settings; onClose: () => void }) {
  const words = useWords();
  const save = async (typed: Partial<Settings>) => {
    const body = changeOf(before, typed);
    if (Object.keys(body).length === 0) return words.t("clusterSettings.unchanged");
    const params = { path: { cluster: before.id } };
    const { name } = unwrap("cluster", await client.PATCH("/clusters/{cluster}", { params, body }));
    return words.t("thing.saved", { name });
  };
  return (
    <FormDialog title={words.t(`clusterSettings.${group}`)} initial={before} save={save} onClose={onClose}>
      {settingGroups[group]?.map((setting) => (
        <Field key={setting.key} setting={setting} />
      ))}
    </FormDialog>
  );
}

const inSeconds = {
  getValueProps: (millis?: number | null) => ({ value: typeof millis === "number" ? millis / 1000 : null }),
  normalize: (typed: number | null) => (typed === null ? null : Math.round(typed * 1000)),
};

function Field({ setting: { key, choices, range, unit, isFlag, hasHelp, whenEmpty } }: { setting: Setting }) {
  const words = useWords();
  const label = words.t(`clusterSettings.${key}`);
  const item = { name: key, extra: hasHelp ? words.t(`clusterSettings.${key}Help`) : undefined };
  const choice = (value: string | number) => words.t(`clusterSettings.choice.${value}`);
  if (isFlag) {
    return (
      <Form.Item {...item} valuePropName="checked">
        <Checkbox>{label}</Checkbox>
      </Form.Item>
    );
  }
  if (range) {
    const suffix = { seconds: words.t("clusterSettings.seconds"), percent: "%", ratio: undefined };
    const precision = unit === "ratio" || unit === "seconds" ? undefined : 0;
    return (
      <Form.Item {...item} {...(unit === "seconds" && inSeconds)} label={label} rules={required}>
        <InputNumber
          min={range[0]}
          max={range[1]}
          precision={precision}
          suffix={unit && suffix[unit]}
          style={{ width: 160 }}
        />
      </Form.Item>
    );
  }
  return (
    <Form.Item {...item} label={label} rules={choices || whenEmpty ? [] : nameRules}>
      {choices ? (
        <Select
          options={choices.map((value) => ({ value, label: choice(value) }))}
          labelRender={({ value }) => choice(value)}
        />
      ) : (
        <Input />
      )}
    </Form.Item>
  );
}
