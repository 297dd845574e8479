import type { Page } from "@playwright/test";
import { orgOf } from "../fake/admin/organization-state.ts";
import { XSS_PAYLOADS } from "../xss-payloads.ts";
import { expect, test } from "./fixtures.ts";
import { clickCopy, expectNoXss } from "./page-helpers.ts";

test("name change shows up in the user menu and can be undone", async ({ page, server, db }) => {
  await page.goto(`${server.url}/inbox`);
  await page.getByRole("button", { name: "Dana Whitfield, Available: more" }).click();
  await page.getByRole("menuitem", { name: "Profile" }).click();
  await expect(page).toHaveURL(/\/profile$/);
  const name = page.getByLabel("Your name");
  await expect(page.getByRole("button", { name: "Save" })).toHaveCount(0);
  await name.fill("   ");
  await page.keyboard.press("Enter");
  await expect(page.getByText("Enter your name.")).toBeVisible();
  await name.fill(XSS_PAYLOADS[1]);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: `${XSS_PAYLOADS[1]}, Available: more` })).toBeVisible();
  expect(db.me.name).toBe(XSS_PAYLOADS[1]);
  await expectNoXss(page);
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toBeHidden();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(name).toHaveValue("Dana Whitfield");
  expect(db.me.name).toBe("Dana Whitfield");
});

test("theme follows the device until the user picks one, which persists", async ({ page, server }) => {
  await page.emulateMedia({ colorScheme: "light" });
  await page.goto(`${server.url}/profile`);
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await page.getByRole("radio", { name: "Dark" }).check({ force: true });
  await expect.poll(background).not.toBe(light);
  await page.reload();
  await expect(page.getByRole("radio", { name: "Dark" })).toBeChecked();
  expect(await background()).not.toBe(light);
  await page.getByRole("radio", { name: "Dark" }).press("ArrowLeft");
  await expect(page.getByRole("radio", { name: "Light" })).toBeChecked();
  await expect.poll(background).toBe(light);
});

test("password change requires the current password and a new login", async ({ page, server, db }) => {
  await page.goto(`${server.url}/profile`);
  await page.getByLabel("Your name").fill("Not meant to be saved");
  await page.getByRole("button", { name: "Change password" }).click();
  const current = page.getByLabel("Current password", { exact: true });
  await current.fill("wrong");
  await page.getByLabel("New password", { exact: true }).fill("a longer password");
  await page.keyboard.press("Enter");
  await expect(current).toHaveAccessibleDescription(/Must match your current password\./);
  await current.fill(db.password);
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/login/);
  await expect(page.getByText("Password changed")).toBeVisible();
  expect(db.password).toBe("a longer password");
  expect(db.me.name).toBe("Dana Whitfield");
});

test("single session can be logged out", async ({ page, server, db }) => {
  const { sessions } = orgOf(db);
  await page.goto(`${server.url}/profile`);
  const rows = page.getByRole("region", { name: "Active sessions" }).getByRole("listitem");
  await expect(rows).toHaveCount(sessions.length);
  await rows
    .getByRole("button", { name: /^Log out of the session started/ })
    .first()
    .click();
  await expect(rows).toHaveCount(sessions.length - 1);
  await expect(rows.filter({ hasText: "This browser" })).toHaveCount(1);
});

test("2FA setup verifies a code and shows recovery codes once", async ({ page, server, db, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto(`${server.url}/profile`);
  await page.getByRole("button", { name: "Set up" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("img", { name: "QR code for the authenticator app" })).toBeVisible();
  await dialog.getByText("Can't scan the code?").click();
  await expect(dialog.getByText("JBSW Y3DP")).toBeVisible();
  const code = dialog.getByLabel("Enter the code from your app");
  await code.fill("000000");
  await page.keyboard.press("Enter");
  await expect(code).toHaveAccessibleDescription(/Must be the current code from your authenticator app\./);
  await code.fill("123 456");
  await page.keyboard.press("Enter");

  await expect(dialog.getByRole("listitem")).toHaveCount(10);
  const copied = await clickCopy(dialog);
  expect(copied.split("\n")).toEqual(await dialog.getByRole("listitem").allTextContents());
  await page.keyboard.press("Escape");
  await expect(dialog).toBeVisible();
  await page.emulateMedia({ media: "print" });
  // Printing hides the dialog frame but keeps its content.
  await expect(page.getByText("Deskbell recovery codes for dana@harbor.example")).toBeVisible();
  await page.emulateMedia({ media: "screen" });
  await dialog.getByRole("button", { name: "I've saved my codes" }).click();
  await expect(dialog).toBeHidden();
  expect(db.me.totp).toBe(true);

  await page.getByRole("button", { name: "Turn off" }).click();
  await dialog.getByLabel("Your password", { exact: true }).fill("wrong");
  await page.keyboard.press("Enter");
  await expect(dialog.getByText("Must match your current password.")).toBeVisible();
  await dialog.getByLabel("Your password", { exact: true }).fill(db.password);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: "Set up" })).toBeVisible();
  expect(db.me.totp).toBe(false);
});

/** Adds a passkey authenticator that approves every request. */
async function addVirtualAuthenticator(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("WebAuthn.enable");
  await devtools.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
}

for (const [how, prepare] of [
  ["with WebAuthn JSON methods", () => undefined],
  [
    "without WebAuthn JSON methods",
    () => {
      for (const name of ["parseCreationOptionsFromJSON", "parseRequestOptionsFromJSON"]) {
        Object.defineProperty(PublicKeyCredential, name, { value: undefined });
      }
      Object.defineProperty(PublicKeyCredential.prototype, "toJSON", { value: undefined });
    },
  ],
] as const) {
  test(`passkey can be added, used to log in, and removed ${how}`, async ({ page, server, db }) => {
    await page.addInitScript(prepare);
    await addVirtualAuthenticator(page);
    // Passkeys require a hostname, not an IP address.
    const url = server.url.replace("127.0.0.1", "localhost");
    await page.goto(`${url}/profile`);
    await page.getByRole("button", { name: "Add a passkey" }).click();
    const dialog = page.getByRole("dialog", { name: "Add a passkey" });
    await expect(dialog.getByLabel("Name")).toHaveValue(/^Chrome on /);
    await dialog.getByLabel("Name").fill("Work laptop");
    const password = dialog.getByLabel("Your password", { exact: true });
    await password.fill("wrong");
    await page.keyboard.press("Enter");
    await expect(password).toHaveAccessibleDescription(/Must match your current password\./);
    await password.fill(db.password);
    await page.keyboard.press("Enter");
    await expect(page.getByRole("listitem").filter({ hasText: "Work laptop" })).toContainText("never used");
    await expect(dialog).toBeHidden();

    db.loggedIn = false;
    await page.goto(`${url}/login`);
    await page.getByRole("button", { name: "Log in with a passkey" }).click();
    await expect(page).toHaveURL(/\/inbox/);
    expect(orgOf(db).passkeys[0]?.last_used_at).not.toBeNull();

    await page.goto(`${url}/profile`);
    await page.getByRole("button", { name: "Remove passkey Work laptop" }).click();
    await page.getByRole("dialog", { name: "Remove" }).getByRole("button", { name: "Remove" }).click();
    await expect(page.getByText("Work laptop")).toHaveCount(0);
    expect(orgOf(db).passkeys).toEqual([]);
  });
}

test("declined or duplicate passkey isn't added", async ({ page, server, db }) => {
  await addVirtualAuthenticator(page);
  await page.goto(`${server.url.replace("127.0.0.1", "localhost")}/profile`);
  const dialog = page.getByRole("dialog", { name: "Add a passkey" });
  const password = dialog.getByLabel("Your password", { exact: true });
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await password.fill(db.password);
  await page.evaluate(() => {
    const { credentials } = navigator;
    const create = credentials.create.bind(credentials);
    credentials.create = () => {
      credentials.create = create;
      return Promise.reject(new DOMException("no", "NotAllowedError"));
    };
  });
  await dialog.getByRole("button", { name: "Continue" }).click();
  await expect(dialog.getByText("No passkey was added")).toBeVisible();
  await dialog.getByRole("button", { name: "Continue" }).click();
  await expect(dialog).toBeHidden();
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await password.fill(db.password);
  await dialog.getByRole("button", { name: "Continue" }).click();
  await expect(dialog.getByText("already has a passkey for this account")).toBeVisible();
  expect(orgOf(db).passkeys).toHaveLength(1);
});

test("logging out everywhere ends this session too", async ({ page, server, db }) => {
  await page.goto(`${server.url}/profile`);
  await expect(page.getByText(/^This browser/)).toBeVisible();
  await page.getByRole("button", { name: "Log out everywhere" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Log out everywhere" }).click();
  await expect(page).toHaveURL(/\/login/);
  expect(db.loggedIn).toBe(false);
});
