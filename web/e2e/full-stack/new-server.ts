/** A server with an empty database, and no credentials in its environment. */
import { test as base, Harness } from "./harness.ts";

export const test = base.extend<{ newServer: Harness }>({
  newServer: async ({ network }, use, info) => {
    info.skip(info.project.metadata.mode !== "embedded", "Separate services use environment variables.");
    const newServer = await Harness.start("unconfigured", network);
    await use(newServer);
    await newServer.stop();
  },
});
