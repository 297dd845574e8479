/** A TypeScript client, generated from the OpenAPI documents that the servers publish. */
import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { generateTypes } from "../../api-client/generate-types.ts";
import { addNumberAndStartChat } from "./generated-client.ts";
import { expect, test } from "./harness.ts";
import { uniqueMarker, waitForSmsLink } from "./helpers.ts";

const SCRIPT = join(import.meta.dirname, "generated-client.ts");
const PACKAGES = join(import.meta.dirname, "../../node_modules");
const PHONE = "+14155550123";

async function saveTypes(baseUrl: string, fileName: string): Promise<string> {
  const file = test.info().outputPath(fileName);
  await writeFile(file, await generateTypes(new URL(`${baseUrl}/openapi.json`)));
  return file;
}

async function typeCheck(paths: Record<string, string[]>) {
  const project = test.info().outputPath("tsconfig.json");
  const compilerOptions = {
    module: "nodenext",
    noEmit: true,
    paths,
    skipLibCheck: true,
    typeRoots: [join(PACKAGES, "@types")],
    types: ["node"],
  };
  await writeFile(project, JSON.stringify({ compilerOptions, files: [SCRIPT] }));
  return spawnSync(join(PACKAGES, ".bin/tsc"), ["--project", project], { encoding: "utf8" });
}

test("number added with a generated client is texted about a chat", async ({ freshHarness: harness }) => {
  const { admin: adminUrl, chat: chatUrl } = harness.config;
  const generated = {
    "@deskbell/api-client": [await saveTypes(chatUrl, "chat-api.ts")],
    "@deskbell/api-client/admin": [await saveTypes(adminUrl, "admin-api.ts")],
  };
  expect(await typeCheck(generated)).toMatchObject({ status: 0, stdout: "" });

  const token = await (await harness.agent()).createAdminToken();
  const message = `${uniqueMarker()} Can you fix a faucet?`;
  const result = await addNumberAndStartChat({ adminUrl, chatUrl, token, phone: PHONE, message });

  expect(result.recipient).toMatchObject({ phone: PHONE, verified: true });
  expect(result.settings).toMatchObject({
    types: ["new_chat", "urgent_chat"],
    customer_texts: { enabled: false },
  });
  expect(result.problem?.errors).toMatchObject([{ pointer: "/customer_texts/enable" }]);
  await waitForSmsLink(harness, message, PHONE);
});
