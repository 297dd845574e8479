import { defineConfig } from "vitest/config";

process.env.TZ = "UTC";

export default defineConfig({
  test: {
    silent: "passed-only",
    projects: [
      {
        oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
        test: {
          name: "units",
          include: ["{widget,react,core,admin}/test/*.test.{ts,tsx}"],
          setupFiles: ["vitest.setup.ts"],
          // Isolates each file without starting a process for it.
          pool: "vmThreads",
          restoreMocks: true,
        },
      },
      {
        test: {
          name: "pages",
          include: ["admin/test/pages/*.test.ts"],
          environment: "happy-dom",
          // Importing the admin panel takes longer than most files' tests, so each worker does it once.
          isolate: false,
          testTimeout: 60_000,
          expect: { poll: { timeout: 15_000 } },
        },
      },
    ],
  },
});
