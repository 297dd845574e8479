import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { earlyScript } from "./build/early-script.ts";
import { manual } from "./build/manual.ts";
import { serviceWorker } from "./build/service-worker.ts";

/** The admin-api that `npm run dev` proxies to. */
const server = process.env.DESKBELL_ADMIN_API ?? "http://127.0.0.1:8081";
/** Rewrites Origin, because the server rejects cross-origin writes. */
const proxyOptions = { target: server, headers: { origin: server } };

export default defineConfig({
  plugins: [react(), earlyScript(), manual(), serviceWorker()],
  build: {
    target: ["es2022", "chrome111", "firefox113", "safari16.4"],
    // The CSP allows data: URLs only for images, and the polyfill would add a request.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    manifest: "assets/manifest.json",
    // One file for everything that Live Chat needs. As dozens of shared chunks, it takes many more round trips.
    rolldownOptions: { output: { codeSplitting: { groups: [{ name: "app", tags: ["$initial"] }] } } },
  },
  server: { proxy: { "/api": { ...proxyOptions, ws: true }, "/r/": proxyOptions, "/docs": proxyOptions } },
});
