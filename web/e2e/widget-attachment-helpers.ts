/** Generated files and helpers for the widget's attachment tests. */
import type { Locator, Page } from "@playwright/test";
import type { FakeServer } from "./fake/server.ts";
import { pageWithWidget } from "./host-pages.ts";
import { expect, type Visitor } from "./widget-fixtures.ts";

export const PDF = Buffer.from("%PDF-1.4\n%%EOF\n");

/** A JPEG whose left half is red and whose right half is blue. */
export async function makeJpeg(page: Page, width = 400, height = 300): Promise<Buffer> {
  const dataUrl = await page.evaluate(
    (size) => {
      const canvas = Object.assign(document.createElement("canvas"), size);
      const context = canvas.getContext("2d") as CanvasRenderingContext2D;
      for (const [half, color] of ["red", "blue"].entries()) {
        context.fillStyle = color;
        context.fillRect((half * size.width) / 2, 0, size.width / 2, size.height);
      }
      return canvas.toDataURL("image/jpeg");
    },
    { width, height },
  );
  return Buffer.from(dataUrl.split(",")[1] ?? "", "base64");
}

/** Adds EXIF data like a phone in portrait mode: rotate 90° clockwise, with `place` as the GPS area name. */
export function withExif(jpeg: Buffer, place: string): Buffer {
  const orientation = "011200030000000100060000";
  const toGps = "882500040000000100000026";
  const area = `001c0007${place.length.toString(16).padStart(8, "0")}00000038`;
  const tiff = Buffer.from(`4d4d002a000000080002${orientation}${toGps}000000000001${area}00000000`, "hex");
  const exif = Buffer.concat([Buffer.from("Exif\0\0"), tiff, Buffer.from(place)]);
  return Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe1, 0, exif.length + 2]), exif, jpeg.subarray(2)]);
}

/** 30 seconds of silence. */
export function makeWav(): Buffer {
  const head = "52494646a4a9030057415645666d74201000000001000100401f0000401f0000010008006461746180a90300";
  return Buffer.concat([Buffer.from(head, "hex"), Buffer.alloc(240_000, 128)]);
}

/** Opens the widget on a cross-origin site. */
export async function openWidget(
  { server, site, visitor }: { server: FakeServer; site: FakeServer; visitor: Visitor },
  headers: Record<string, string> = {},
): Promise<void> {
  server.chat.info.contact_first = false;
  site.addPage("/", pageWithWidget(server), headers);
  await visitor.page.goto(site.url);
  await visitor.open();
  await expect(visitor.page.locator(".box > .icon").first()).toBeEnabled();
}

export async function chooseFiles(page: Page, ...files: Buffer[]): Promise<void> {
  const chooser = page.waitForEvent("filechooser");
  await page.locator(".box > .icon").first().click();
  const mimeType = "application/octet-stream";
  await (await chooser).setFiles(files.map((buffer) => ({ name: "Offer.pdf", mimeType, buffer })));
}

export async function expectPhotoRendered(picture: Locator): Promise<void> {
  const red = (canvas: HTMLCanvasElement) => canvas.getContext("2d")?.getImageData(5, 5, 1, 1).data[0];
  await expect.poll(() => picture.locator("canvas").evaluate(red)).toBeGreaterThan(200);
}

/** Counts the files in IndexedDB. */
export const countStoredFiles = (page: Page) =>
  page.evaluate(async () => {
    if (!(await indexedDB.databases()).some(({ name }) => name === "deskbell:")) {
      return 0;
    }
    const toPromise = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener("success", () => resolve(request.result)));
    const database = await toPromise(indexedDB.open("deskbell:"));
    const hasStore = database.objectStoreNames.length > 0;
    const count = hasStore ? toPromise(database.transaction("files").objectStore("files").count()) : 0;
    database.close();
    return count;
  });
