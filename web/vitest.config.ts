import { defineConfig } from "vitest/config";

export default defineConfig({
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  test: {
    include: ["{widget,react,admin}/test/**/*.test.{ts,tsx}"],
    restoreMocks: true,
  },
});
