export const restartEn = {
  vmRestart: {
    label: "Restart guest",
    means:
      "The guest is asked to shut down, and the VM starts again with its saved changes. HA protects it throughout. A guest that does not react runs on.",
    kill: "Power it off if it has not shut down in time. Unsaved data is lost then",
    again: "This is a restart: the VM starts again when its guest has shut down.",
  },
  vmStartOn: {
    label: "Start on…",
    on: "Start on {{host}}",
    means: "The choice holds for this start only. HA and load balancing may take another host later.",
    verdict: "Does it fit?",
    fits: "Fits",
    cannot: "can't start on this host",
    none: "No host fits now.",
  },
};

export const restartZh: typeof restartEn = {
  vmRestart: {
    label: "重启客户机",
    means: "先请求客户机关机，再按已保存的更改启动虚拟机，全程受高可用保护。若客户机不响应，它会继续运行。",
    kill: "超过关机宽限时间则强制断电，未保存的数据将丢失",
    again: "正在重启：客户机关机后，虚拟机将自动再次启动。",
  },
  vmStartOn: {
    label: "在指定主机上启动…",
    on: "在 {{host}} 上启动",
    means: "所选主机仅用于本次启动。之后高可用和动态资源调度可能选择其他主机。",
    verdict: "是否可启动",
    fits: "可以启动",
    cannot: "无法在该主机上启动",
    none: "目前没有可用的主机。",
  },
};
