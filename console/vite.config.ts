import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";

// The manager serves dist/ and the API from one origin; in development Vite passes /api on to the mock or to a manager.
const manager = process.env.HOLDFAST_MANAGER ?? "http://127.0.0.1:7489";

export default defineConfig({
  plugins: [react()],
  build: {
    outDir: "dist",
    target: "es2023",
    chunkSizeWarningLimit: 1500,
    reportCompressedSize: false,
    // One file for the first page. As ninety small ones, it cost browser and manager more than its code did.
    rolldownOptions: { output: { codeSplitting: { groups: [{ name: "first", tags: ["$initial"] }] } } },
  },
  server: { port: 7488, proxy: { "/api": { target: manager, changeOrigin: true, ws: true }, "/help": manager } },
  test: {
    environment: "happy-dom",
    setupFiles: ["src/testing/setup.ts"],
    // Loading Ant Design and the DOM anew for each file took three quarters of the time. setup.ts resets what is shared.
    isolate: false,
    maxWorkers: 1,
    unstubGlobals: true,
    css: false,
    restoreMocks: true,
    testTimeout: 20_000,
  },
});
