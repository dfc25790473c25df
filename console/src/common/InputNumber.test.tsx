import { fireEvent, render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { InputNumber } from "./InputNumber";

it.each([
  ["0,0625", 0.0625],
  ["1,5", 1.5],
  ["1,024", 1024],
  ["２。５", 2.5],
  ["16", 16],
])("reads %s as %d", (typed, number) => {
  const changed = vi.fn();
  render(<InputNumber onChange={changed} />);
  fireEvent.change(screen.getByRole("spinbutton"), { target: { value: typed } });
  expect(changed).toHaveBeenLastCalledWith(number);
});
