// Writes .gz and .br versions of each compressible file.
import { readdir, readFile, writeFile } from "node:fs/promises";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

const dist = new URL("../dist/", import.meta.url);
const quality = { params: { [constants.BROTLI_PARAM_QUALITY]: 11 } };

for (const name of await readdir(dist, { recursive: true })) {
  if (!/\.(html|js|css|svg|json|webmanifest)$/.test(name)) {
    continue;
  }
  const file = new URL(name, dist);
  const contents = await readFile(file);
  await writeFile(new URL(`${name}.gz`, dist), await promisify(gzip)(contents, { level: 9 }));
  await writeFile(new URL(`${name}.br`, dist), await promisify(brotliCompress)(contents, quality));
}
