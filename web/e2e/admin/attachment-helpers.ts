/** Helpers that generate test files and attach them in the admin panel. */
import type { Locator, Page } from "@playwright/test";
import type { FakeDb } from "../fake/admin/db.ts";
import { expect } from "./fixtures.ts";

interface TestFile {
  name: string;
  mimeType: string;
  buffer: Buffer;
}

export const PDF: TestFile = {
  name: "Quote.pdf",
  mimeType: "application/pdf",
  buffer: Buffer.from("%PDF-1.4".padEnd(48_000)),
};

export async function makePhoto(page: Page, width = 300, height = 400): Promise<TestFile> {
  const dataUrl = await page.evaluate(
    (size) => {
      const canvas = Object.assign(document.createElement("canvas"), size);
      const context = canvas.getContext("2d") as CanvasRenderingContext2D;
      context.fillStyle = "steelblue";
      context.fillRect(0, 0, size.width, size.height);
      return canvas.toDataURL();
    },
    { width, height },
  );
  return {
    name: "sink.png",
    mimeType: "image/png",
    buffer: Buffer.from(dataUrl.split(",")[1] ?? "", "base64"),
  };
}

/** 8-bit, 8 kHz. */
export function makeSilentWav(seconds: number): Buffer {
  const wav = Buffer.alloc(44 + seconds * 8_000, 128);
  wav.write("RIFF....WAVEfmt ");
  wav.write("data", 36);
  const headerFields = {
    4: wav.length - 8,
    16: 16,
    20: 0x10001,
    24: 8_000,
    28: 8_000,
    32: 0x80001,
    40: wav.length - 44,
  };
  for (const [offset, value] of Object.entries(headerFields)) {
    wav.writeUInt32LE(value, Number(offset));
  }
  return wav;
}

export const send = (page: Page) => page.getByRole("button", { name: "Send", exact: true }).click();
export const draftAttachments = (page: Page) =>
  page.getByRole("list", { name: "Attachments" }).getByRole("button", { name: /^(Remove|Delete)/ });

export async function chooseFiles(page: Page, ...files: TestFile[]): Promise<void> {
  const chooser = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Photo, video, or file" }).click();
  await (await chooser).setFiles(files);
}

export function dispatchFile(
  target: Locator,
  by: "drop" | "paste",
  { name, buffer }: TestFile,
): Promise<void> {
  return target.evaluate(
    (element, { by, name, bytes }) => {
      const data = new DataTransfer();
      data.items.add(new File([Uint8Array.from(atob(bytes), (char) => char.charCodeAt(0))], name));
      const init = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
      element.dispatchEvent(by === "drop" ? new DragEvent(by, init) : new ClipboardEvent(by, init));
    },
    { by, name, bytes: buffer.toString("base64") },
  );
}

export const expectLoaded = (image: Locator) => expect(image).not.toHaveJSProperty("naturalWidth", 0);

/** Returns "kind state", such as "photo here", for each of the chat's files on the server. */
export const fileStates = (db: FakeDb, id: string) =>
  db.messagesOf(id).flatMap(({ files = [] }) => files.map(({ kind, state }) => `${kind} ${state}`));
