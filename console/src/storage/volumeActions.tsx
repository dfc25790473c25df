import { DeleteOutlined, EditOutlined, SwapOutlined } from "@ant-design/icons";
import { type Action, nameOf } from "../actions";
import { client, type Schemas, succeed, unwrap } from "../api/client";
import { store } from "../api/store";
import { FormDialog } from "../common/FormDialog";
import { someNames } from "../common/someNames";
import { useWords } from "../common/Words";
import { DeleteLeftovers } from "./DeleteLeftovers";
import { ImageName } from "./ImageFields";
import { MoveVolume } from "./MoveVolume";
import { isShared, type Volume } from "./volumes";

const at = (volume: Volume) => ({ path: { volume: volume.id } });

export const placeOfVolume = (volume: Volume) => ({
  cluster: store.read().datastores.find(({ id }) => id === volume.datastore.id)?.cluster.name,
});

export const volumeActions: Action<Volume>[] = [
  {
    key: "rename",
    label: (words) => words.t("volumeAction.rename"),
    icon: <EditOutlined />,
    group: "use",
    role: "operator",
    place: placeOfVolume,
    Dialog: RenameDialog,
  },
  {
    key: "move",
    label: (words) => words.t("datastores.move"),
    icon: <SwapOutlined />,
    group: "use",
    role: "operator",
    place: placeOfVolume,
    isShown: (volume) => !volume.partOf && (volume.image || isShared(volume) || volume.vms.length === 0),
    Dialog: MoveVolume,
  },
  {
    key: "deleteLeftovers",
    label: (words) => words.t("volumeAction.deleteLeftovers"),
    icon: <DeleteOutlined />,
    group: "delete",
    role: "operator",
    place: placeOfVolume,
    isDanger: true,
    isShown: (volume) => !!volume.leftoverSnapshots?.length,
    Dialog: DeleteLeftovers,
  },
  {
    key: "delete",
    label: (words) => words.t("volume.delete"),
    icon: <DeleteOutlined />,
    group: "delete",
    role: "operator",
    place: placeOfVolume,
    isDanger: true,
    isForMany: true,
    whyNot: ({ vms, partOf }, words) =>
      partOf
        ? words.t("templates.partOf", { name: partOf.name })
        : vms.length > 0
          ? words.t("volumeAction.inUse")
          : null,
    ask: (volumes, words) => ({
      title: words.t("volume.deleteAsk", { name: someNames(volumes.map((volume) => ({ name: nameOf(volume) }))) }),
      consequences: words.t("volumeAction.deleteEffect"),
    }),
    run: async (volume) => succeed("volume", await client.DELETE("/volumes/{volume}", { params: at(volume) })),
  },
];

export async function changeVolume(volume: Volume, body: Schemas["VolumeChange"]) {
  return unwrap("volume", await client.PATCH("/volumes/{volume}", { params: at(volume), body }));
}

function RenameDialog({ things, onClose }: { things: readonly Volume[]; onClose: () => void }) {
  const words = useWords();
  const volume = things[0] as Volume;
  const save = async (body: { displayName: string }) => {
    return words.t("thing.saved", { name: nameOf(await changeVolume(volume, body)) });
  };
  return (
    <FormDialog
      title={words.t("volumeAction.rename")}
      initial={{ displayName: nameOf(volume) }}
      save={save}
      onClose={onClose}
    >
      <ImageName />
    </FormDialog>
  );
}
