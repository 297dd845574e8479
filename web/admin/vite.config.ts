import react from "@vitejs/plugin-react";
import { defineConfig } from "vite";
import { serviceWorker } from "./build/service-worker.ts";

/** Where `npm run dev` finds a running admin-api. */
const server = process.env.DESKBELL_ADMIN_API ?? "http://127.0.0.1:8081";
/** The server checks that writes come from its own pages. */
const proxied = { target: server, headers: { origin: server } };

export default defineConfig({
  plugins: [react(), serviceWorker()],
  build: {
    target: ["es2022", "chrome111", "firefox113", "safari16.4"],
    // The policy allows no data: URLs but for images, and a polyfill would be one more request.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    manifest: "assets/manifest.json",
  },
  server: { proxy: { "/api": { ...proxied, ws: true }, "/r/": proxied, "/docs": proxied } },
});
