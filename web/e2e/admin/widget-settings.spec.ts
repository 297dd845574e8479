import { noticesOf } from "../fake/admin/notice-state.ts";
import { makeInstallation, orgOf } from "../fake/admin/organization-state.ts";
import { expect, test } from "./fixtures.ts";
import { clickCopy } from "./page-helpers.ts";

test("installation is detected without a reload", async ({ page, server, db, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.clock.install();
  const org = orgOf(db);
  org.installations = [];
  await page.goto(`${server.url}/widget`);
  await expect(page.getByText("Not installed yet.")).toBeVisible();
  await expect(page.getByText("Not detected on your website yet.")).toBeVisible();
  const snippet = page.locator("pre", { hasText: "<script" }).first().locator("..");
  expect(await clickCopy(snippet)).toContain("/widget.js");
  await page.getByLabel("Website platform").selectOption("React or Next.js");
  await expect(page.getByText("DeskbellChat src=")).toBeVisible();

  org.installations = [
    makeInstallation("https://harbor.example", 2),
    makeInstallation("https://old.harbor.example", 60 * 24 * 9),
    makeInstallation("https://copycat.example", 5, false),
  ];
  await page.clock.runFor(11_000);
  const list = page.getByRole("list", { name: "Detected websites" });
  await expect(list.getByRole("listitem")).toHaveText([
    /harbor\.example Installed, last seen 2 min ago/,
    /old\.harbor\.example Last seen 9 days ago/,
    /copycat\.example Installed but not allowed.*5 min ago/,
  ]);
  await expect(page.getByText("Live on harbor.example. Is copycat.example yours?")).toBeVisible();
});

test("each platform has its own steps and the same snippet", async ({ page, server, db }) => {
  const snippet = `<script src="${orgOf(db).chatUrl}/widget.js" async></script>`;
  await page.goto(`${server.url}/widget`);
  for (const [name, instruction] of [
    ["Wix", "Custom Code"],
    ["WordPress", "Header & Footer"],
    ["Squarespace", "Code Injection"],
    ["Shopify", "theme.liquid"],
    ["Google Tag Manager", "Custom HTML"],
    ["Other platforms", "</body>"],
  ] as const) {
    await page.getByLabel("Website platform").selectOption(name);
    await expect(page.getByRole("list", { name: `Steps for ${name}` })).toContainText(instruction);
    const steps = page.getByRole("list", { name: `Steps for ${name}` }).getByRole("listitem");
    await expect(steps.last()).toContainText("come back here and click Allow");
    await expect(page.getByText(snippet)).toBeVisible();
  }
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  await page.getByText("Custom chat button").click();
  await expect(page.getByText('<a href="#chat">')).toBeVisible();
  await expect(page.getByText('async data-button="none"></script>')).toBeVisible();
  await expect(page.getByText("push(['open', { message:")).toBeVisible();
  await expect(page.getByText('["opened", "started", "answered"]')).toBeVisible();
});

test("button label is previewed, length-checked, saved, and undone", async ({ page, server, db }) => {
  const org = orgOf(db);
  await page.goto(`${server.url}/widget`);
  const field = page.getByLabel("Button label");
  const bar = page.getByRole("group", { name: "Unsaved changes" });
  await expect(field).toHaveAccessibleDescription(/40 characters.*Hidden on phones/);
  await field.fill("x".repeat(41));
  await expect(bar).toContainText("Button label: Use 40 characters or fewer.");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(field).toBeFocused();
  expect(org.site.version).toBe(3);
  await field.fill(" Ask us ");
  await expect(page.getByTestId("preview")).toContainText("Ask us");
  await expect(bar).toContainText("Unsaved changes: Button label");
  await field.press("Enter");
  await expect(bar).toBeHidden();
  expect(org.site.widget.label).toBe("Ask us");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(field).toHaveValue("");
  expect(org.site).toMatchObject({ version: 5, widget: { label: null } });
});

test("hidden pages are normalized, and invalid ones show a field error", async ({ page, server, db }) => {
  await page.goto(`${server.url}/widget`);
  for (const typed of ["", "checkout", "/?page_id=12", "https://example.com/%C3%9Cber%20uns/?x=1"]) {
    await page.getByRole("button", { name: "Add page" }).click();
    await page.keyboard.insertText(typed);
  }
  await page.getByRole("button", { name: "Save" }).click();
  const second = page.getByLabel("Page 2");
  await expect(second).toHaveAccessibleDescription(/would match the home page/);
  await expect(second).toHaveValue("/?page_id=12");
  await expect(second).toBeFocused();
  await page.getByRole("button", { name: "Remove /?page_id=12" }).click();
  await expect(second).toHaveAccessibleDescription("");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(second).toHaveValue("/über uns");
  expect(orgOf(db).site.widget.hidden_on).toEqual(["/checkout", "/über uns"]);
});

test("hidden pages are limited to 50", async ({ page, server, db }) => {
  orgOf(db).site.widget.hidden_on = Array.from({ length: 50 }, (_, index) => `/${index}`);
  await page.goto(`${server.url}/widget`);
  await expect(page.getByText("You've reached the limit of 50 pages.")).toBeVisible();
  await expect(page.getByRole("button", { name: "Add page" })).toBeDisabled();
});

test("one click allows a detected website, regardless of unsaved edits", async ({ page, server, db }) => {
  const org = orgOf(db);
  org.installations = [makeInstallation("https://shop.harbor.example", 1, false)];
  await page.goto(`${server.url}/widget`);
  await page.getByLabel("Greeting").fill("Hi!");
  await page.getByRole("button", { name: "Allow https://shop.harbor.example" }).click();
  await expect(page.getByText("shop.harbor.example Installed, last seen")).toBeVisible();
  expect(org.site.allowed_origins).toContain("https://shop.harbor.example");
  expect(org.site.widget.greeting).toBeNull();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  await page.getByRole("link", { name: "Business" }).click();
  await page.getByLabel("Emergency phone number").fill("(415) 555-2671");
  await page.getByRole("button", { name: "Save" }).click();
  await expect
    .poll(() => org.site)
    .toMatchObject({
      emergency_phone: "(415) 555-2671",
      widget: { greeting: "Hi!" },
    });
  expect(org.site.allowed_origins).toContain("https://shop.harbor.example");
});

test("pasted emergency phone text isn't truncated", async ({ page, server, db }) => {
  await page.goto(`${server.url}/business`);
  const phone = "(415) 555-2671, day and night, ask for Dana";
  await page.getByLabel("Emergency phone number").focus();
  await page.keyboard.insertText(phone);
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => orgOf(db).site.emergency_phone).toBe(phone);
});

test("appearance changes are previewed immediately and saved", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  await page.goto(`${server.url}/widget`);
  const preview = page.getByTestId("preview");
  await page.getByRole("radio", { name: "Berry" }).check({ force: true });
  await expect(preview).toContainText("Write a message…");
  const send = preview.getByText("Send");
  await expect(send).toHaveCSS("background-color", "rgb(163, 40, 95)");
  await expect(send).toHaveCSS("color", "rgb(255, 255, 255)");
  // Light colors get dark text.
  await page.getByLabel("Hex code", { exact: true }).fill("#fd0");
  await expect(send).toHaveCSS("color", "rgb(0, 0, 0)");
  await page.getByRole("radio", { name: "Left" }).check({ force: true });
  await expect(preview).toHaveAttribute("data-at", "left");
  await page.getByLabel("Greeting").fill("Hi! Burst pipe?");
  await expect(preview).toContainText("Hi! Burst pipe?");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  expect(orgOf(db).site).toMatchObject({
    version: 4,
    widget: { colour: "#ffdd00", position: "left", greeting: "Hi! Burst pipe?" },
  });
});

test("on a phone, collapsed settings open for a link or an error", async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(`${server.url}/widget#websites`);
  await expect(page.getByLabel("Add a website")).toBeInViewport();
  const code = page.getByLabel("Hex code", { exact: true });
  const toggle = page.getByText("Appearance, websites, and QR code");
  await toggle.click();
  await expect(code).toBeHidden();
  await toggle.click();
  await code.fill("red");
  await toggle.click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(code).toBeFocused();
});

test("allowed websites are normalized when added and can be removed", async ({ page, server, db }) => {
  await page.goto(`${server.url}/widget`);
  const field = page.getByLabel("Add a website");
  await field.fill("javascript:alert(1)");
  await page.keyboard.press("Enter");
  await expect(field).toHaveAccessibleDescription(/Enter a valid URL/);
  await field.fill("shop.harbor.example/contact?x=1");
  await page.keyboard.press("Enter");
  await expect(page.getByText("https://shop.harbor.example", { exact: true })).toBeVisible();
  await expect(field).toHaveValue("");
  await field.fill("http://intern.harbor.example");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await expect(page.getByText("Not secure")).toBeVisible();
  await field.fill("https://harbor.example/");
  await page.keyboard.press("Enter");
  await expect(field, "a website that's already listed isn't added twice").toHaveValue("");
  await page.getByRole("button", { name: "Remove https://www.harbor.example" }).click();

  const errors = [{ pointer: "/allowed_origins/1", message: "is not allowed here" }];
  server.rejections.push({ status: 422, body: { code: "invalid_body", errors } });
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Is not allowed here.", { exact: true })).toBeVisible();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Saved", { exact: true })).toBeVisible();
  expect(orgOf(db).site.allowed_origins).toEqual([
    "https://harbor.example",
    "https://shop.harbor.example",
    "http://intern.harbor.example",
  ]);
});

test("owner can ask for name and number first", async ({ page, server, db }) => {
  await page.goto(`${server.url}/widget`);
  const first = page.getByRole("switch", { name: "Ask for name and number first" });
  await expect(first).not.toBeChecked();
  await first.click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => orgOf(db).site.widget.contact_first).toBe(true);
});

test("chat page is offered as a link, HTML, and downloadable QR code", async ({ page, server, db }) => {
  const url = `${orgOf(db).chatUrl}/chat`;
  await page.goto(`${server.url}/widget`);
  const section = page.getByRole("region", { name: "Chat link and QR code" });
  await expect(section.locator("pre")).toHaveText([url, `<a href="${url}">Chat with us</a>`]);
  await expect(section.getByRole("img", { name: "QR code" })).toBeVisible();
  const saving = page.waitForEvent("download");
  await section.getByRole("button", { name: "Download QR code" }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe("chat-qr-code.png");
  expect(await file.failure()).toBeNull();
});

test("business texting number has its own QR code", async ({ page, server, db }) => {
  noticesOf(db).businessNumber = "+14155550100";
  await page.goto(`${server.url}/widget`);
  await expect(page.getByText("Text us: +1 415 555 0100")).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download QR code for texts" }).click();
  expect((await download).suggestedFilename()).toBe("text-us-qr-code.png");
  await expect(page.getByText("can't text customers back")).toBeHidden();
  Object.assign(orgOf(db).settings.customer_texts ?? {}, { enabled: false });
  await page.reload();
  await expect(page.getByText("can't text customers back")).toBeVisible();
});

test("a double click adds or removes one row", async ({ page, server }) => {
  await page.goto(`${server.url}/widget`);
  const rows = page.getByRole("button", { name: "Remove empty row" });
  const addPage = page.getByRole("button", { name: "Add page" });
  await addPage.dblclick();
  await expect(rows).toHaveCount(1);

  await addPage.click();
  await rows.first().dblclick();
  await expect(rows).toHaveCount(1);
});
