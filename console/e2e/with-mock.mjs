import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

const here = `${import.meta.dirname}/`;

/** Calls `act` with the address of a fresh mock that serves dist/, and ends the mock afterwards. */
export async function withMock(act, ...options) {
  const server = spawn(process.execPath, [
    `${here}mock-server.mjs`,
    "--port",
    "0",
    "--dist",
    `${here}../dist`,
    ...options,
  ]);
  try {
    const base = await new Promise((resolve, reject) => {
      createInterface(server.stdout).on("line", (line) => line.startsWith("LISTENING") && resolve(line.split(" ")[1]));
      server.on("exit", (code) => reject(new Error(`the mock ended with ${code}`)));
    });
    await act(base);
  } finally {
    server.kill();
  }
}
