import { useQuery } from "@tanstack/react-query";
import { Button } from "antd";
import { showDialog } from "../actions";
import { LoadFailure } from "../common/LoadFailure";
import { useWords } from "../common/Words";
import { WaveReport } from "./WaveReport";
import { edit } from "./waveActions";
import { loadWaves } from "./waves";
import "./waves.css";

/** Plans for VMs that leave vSphere together, each with its report. */
export function WavesTab() {
  const { t } = useWords();
  const waves = useQuery({ queryKey: ["waves"], queryFn: loadWaves, refetchInterval: 2000 });
  // An old report is not shown: people decide by it whether to go back.
  if (waves.error) return <LoadFailure error={waves.error} onRetry={() => waves.refetch()} />;
  return (
    <>
      <div className="toolbar">
        <Button type="primary" data-action="addWave" onClick={() => showDialog(edit, [])}>
          {t("waves.add")}
        </Button>
        <span className="muted">{t("waves.hint")}</span>
      </div>
      <div className="stack">
        {waves.data?.map((wave) => (
          <WaveReport key={wave.name} wave={wave} />
        ))}
      </div>
    </>
  );
}
