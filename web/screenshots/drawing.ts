/** Draws what has no screen of its own in the demo: a thread of texts, and phones side by side. */
import type { Page } from "@playwright/test";
import { imagePath, PHONE_SCREEN, type Text } from "./demo.ts";

const STYLE = `
  * { box-sizing: border-box }
  body { margin: 0; font: 15px / 1.35 system-ui; color: #1b1f1e }
  main { width: fit-content }
  .thread { display: flex; flex-direction: column; gap: 6px; padding: 10px; background: #fff }
  .thread p { max-width: 86%; width: fit-content; margin: 0; padding: 7px 12px; border-radius: 18px; background: #e9e9eb }
  .thread .own { align-self: end; background: #1b8236; color: #fff }
  .thread u { display: block; color: #0b57c7 }
  .card { width: 320px; overflow: hidden; border: 1px solid #c7c7cc; border-radius: 14px }
  .phones { display: flex; gap: 28px; padding: 20px 28px 28px; background: #eef3f2 }
  .phones h2 { margin: 0 0 12px; font-size: 24px; text-align: center }
  .screen { box-sizing: content-box; width: ${PHONE_SCREEN.width}px; overflow: hidden; background: #fff;
    border: 10px solid #1b1f1e; border-radius: 40px }
  .screen img { display: block; width: 100% }
  .screen h3 { margin: 0; padding: 20px; border-bottom: 1px solid #d8d8dc; font-size: 18px; text-align: center }
  .screen .thread { gap: 10px; padding: 16px; font-size: 18px }
  figure { display: grid; grid-template-rows: auto 1fr; margin: 0 }
`;

/** Replaces the demo's address and the link's token. */
const SHORT_LINK = "https://desk.example.com/r/…";

export function threadHtml(texts: readonly Text[]): string {
  const bubbles = texts.map(({ body, isOwn }) => {
    const escaped = body.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
    return `<p class="${isOwn ? "own" : ""}">${escaped.replace(/http\S+/, `<u>${SHORT_LINK}</u>`)}</p>`;
  });
  return `<div class="thread">${bubbles.join("")}</div>`;
}

export function screenshotHtml(png: Buffer): string {
  return `<img alt="" src="data:image/png;base64,${png.toString("base64")}">`;
}

export async function drawThread(page: Page, name: string, texts: readonly Text[]): Promise<void> {
  await draw(page, name, `<div class="card">${threadHtml(texts)}</div>`);
}

/** `screens` has the HTML of each phone, by caption. */
export async function drawPhones(page: Page, name: string, screens: Record<string, string>): Promise<void> {
  const phones = Object.entries(screens).map(
    ([caption, html]) => `<figure><h2>${caption}</h2><div class="screen">${html}</div></figure>`,
  );
  await draw(page, name, `<div class="phones">${phones.join("")}</div>`);
}

async function draw(page: Page, name: string, html: string): Promise<void> {
  await page.goto("about:blank");
  await page.setViewportSize({ width: 1_600, height: 1_200 });
  await page.setContent(`<style>${STYLE}</style><main>${html}</main>`);
  await page.locator("main").screenshot({ path: imagePath(name), omitBackground: true });
}
