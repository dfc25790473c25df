import { InputNumber as Field, type InputNumberProps } from "antd";

/** A comma groups thousands only where it can, as in 1,024. Elsewhere it is the decimal sign. */
export function typedNumber(typed = ""): string {
  const text = typed.normalize("NFKC").replace("。", ".").replace(/\s/g, "");
  return /^-?[1-9]\d{0,2}(,\d{3})+(\.\d*)?$/.test(text) ? text.replaceAll(",", "") : text.replace(",", ".");
}

/** Antd's own field drops each comma, so 0,0625 would become 625. It takes a text from the parser too. */
export function InputNumber(props: InputNumberProps<number>) {
  return <Field<number> parser={(typed) => typedNumber(typed) as unknown as number} {...props} />;
}
