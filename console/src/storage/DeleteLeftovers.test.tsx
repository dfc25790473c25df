import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { managerAnswers, press } from "../testing/manager";
import { show } from "../testing/render";
import { DeleteLeftovers } from "./DeleteLeftovers";
import type { Volume } from "./volumes";

it("deletes only the ticked snapshots of a deleted VM", async () => {
  const writes = managerAnswers({});
  const volume = { id: "v1", name: "web1-disk0", leftoverSnapshots: ["first", "second"] } as Volume;
  await show(<DeleteLeftovers things={[volume]} onClose={() => {}} />);
  fireEvent.click(await screen.findByRole("checkbox", { name: "second" }));
  await press("Delete");
  await waitFor(() =>
    expect(writes).toEqual([["POST /volumes/v1/actions/delete-snapshots", { snapshots: ["second"] }]]),
  );
});
