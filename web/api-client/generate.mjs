// Generates types for both APIs from their OpenAPI documents.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import openapiTypescript, { astToString } from "openapi-typescript";

const here = (path) => new URL(path, import.meta.url);

await mkdir(here("dist"), { recursive: true });
for (const api of ["chat-api", "admin-api"]) {
  const schema = JSON.parse(await readFile(here(`openapi/${api}.json`), "utf8"));
  const notice = `// @generated from openapi/${api}.json by \`npm run build\`. Do not edit.\n\n`;
  const types = astToString(await openapiTypescript(schema, { alphabetize: true }));
  await writeFile(here(`dist/${api}.ts`), notice + types);
}
