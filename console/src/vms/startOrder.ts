import { client, unwrap } from "../api/client";
import type { Vm } from "../model/types";

/** Orders a selection by priorities and dependencies. Its requests go one after the other, so none overtakes. */
export async function inStartOrder(isReversed: boolean, send: (vm: Vm) => Promise<unknown>) {
  const { items } = unwrap("start-order", await client.GET("/start-order"));
  const steps = new Map(items.map(({ id, step }) => [id, isReversed ? -step : step]));
  let last: Promise<unknown> = Promise.resolve();
  return {
    order: (vm: Vm) => steps.get(vm.id) ?? 0,
    run: (vm: Vm) => {
      const answer = last.then(() => send(vm));
      last = answer.catch(() => undefined);
      return answer;
    },
  };
}
