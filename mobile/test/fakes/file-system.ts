/** Stores files as data URLs. */
import { disk } from "./disk.ts";

export const Paths = { document: "documents" };

const download = async (url: string) => new Uint8Array(await (await fetch(url)).arrayBuffer());

export class File {
  readonly #path: string;

  constructor(...parts: string[]) {
    this.#path = parts.join("/");
  }

  get exists(): boolean {
    return this.#path in disk.entries;
  }

  get uri(): string {
    return disk.entries[this.#path] ?? this.#path;
  }

  bytes = () => download(this.uri);

  delete(): void {
    delete disk.entries[this.#path];
  }

  async move(to: File): Promise<void> {
    const binary = Array.from(await this.bytes(), (byte) => String.fromCharCode(byte)).join("");
    disk.write(to.#path, `data:application/octet-stream;base64,${btoa(binary)}`);
  }
}
