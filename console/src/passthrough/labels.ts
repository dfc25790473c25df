import { useQuery } from "@tanstack/react-query";
import { client, unwrap } from "../api/client";

export const refetchInterval = 5000;

export function useDeviceLabels(cluster: string | undefined) {
  return useQuery({
    queryKey: ["device-labels", cluster],
    queryFn: async () => unwrap("labels", await client.GET("/device-labels", { params: { query: { cluster } } })).items,
    refetchInterval,
    gcTime: 0,
  });
}
