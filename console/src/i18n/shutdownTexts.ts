export const shutdownEn = {
  waits: "The guest was asked to shut down. If it does not react, it runs on.",
  kills: "The guest was asked to shut down. Its power is cut after {{seconds}} s.",
  grace: "Time to shut down (s)",
  mayPowerOff: "Work on its host may shut it down, and cut its power after that time",
  copying: "Migrating to {{host}}: {{rest}} of {{total}} left to copy",
};

export const shutdownZh: typeof shutdownEn = {
  waits: "已请求客户机关机。若客户机不响应，它会继续运行。",
  kills: "已请求客户机关机。{{seconds}} 秒后将强制断电。",
  grace: "关机宽限（秒）",
  mayPowerOff: "维护其主机时允许自动关机，并在宽限时间后强制断电",
  copying: "正在迁往 {{host}}：共 {{total}}，还需复制 {{rest}}",
};
