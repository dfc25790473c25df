export const shutdownEn = {
  waits: "The guest was asked to shut down. If it does not react, it runs on.",
  kills: "The guest was asked to shut down. Its power is cut after {{seconds}} s.",
  grace: "Time to shut down (s)",
  mayPowerOff: "Cut its power after that time, and let work on its host shut it down",
  copying: "Migrating to {{host}}: {{rest}} of {{total}} left to copy",
};

export const shutdownZh: typeof shutdownEn = {
  waits: "已请求客户机关机。若客户机不响应，它会继续运行。",
  kills: "已请求客户机关机。{{seconds}} 秒后将强制断电。",
  grace: "关机宽限（秒）",
  mayPowerOff: "宽限时间过后强制断电，并允许在维护其主机时自动关机",
  copying: "正在迁往 {{host}}：共 {{total}}，还需复制 {{rest}}",
};
