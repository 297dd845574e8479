// Generates types for both APIs from their OpenAPI documents.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { generateTypes } from "./generate-types.ts";

const resolvePath = (path: string) => new URL(path, import.meta.url);

await mkdir(resolvePath("dist"), { recursive: true });
for (const api of ["chat-api", "admin-api"]) {
  const schema = JSON.parse(await readFile(resolvePath(`openapi/${api}.json`), "utf8"));
  const banner = `// @generated from openapi/${api}.json by \`npm run build\`. Do not edit.\n\n`;
  const types = await generateTypes(schema);
  await writeFile(resolvePath(`dist/${api}.ts`), banner + types);
}
