import {
  CloudServerOutlined,
  ClusterOutlined,
  DatabaseOutlined,
  DesktopOutlined,
  FileOutlined,
  FolderOutlined,
  HddOutlined,
  PartitionOutlined,
  QuestionCircleOutlined,
} from "@ant-design/icons";

const icons: Record<string, typeof FileOutlined> = {
  cluster: ClusterOutlined,
  host: CloudServerOutlined,
  vm: DesktopOutlined,
  folder: FolderOutlined,
  datastore: DatabaseOutlined,
  network: PartitionOutlined,
  volume: HddOutlined,
  manual: QuestionCircleOutlined,
};

export function KindIcon({ kind }: { kind: string }) {
  const Icon = icons[kind] ?? FileOutlined;
  return <Icon className="muted" aria-hidden="true" />;
}
