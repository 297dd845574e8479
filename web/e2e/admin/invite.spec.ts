import { orgOf } from "../fake/admin/organization-state.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

const SAM = { name: "Sam Rivers", email: "sam@harbor.example", role: "agent" } as const;

test.beforeEach(({ db }) => {
  db.loggedIn = false;
});

test("invitee joins with a name and a password", { tag: "@quick" }, async ({ page, server, db }) => {
  const { token } = orgOf(db).invite(SAM);
  await page.goto(`${server.url}/invite#${token}`);
  await expect(page.getByRole("heading", { name: "Join Harbor Plumbing" })).toBeVisible();
  await expect(page.getByLabel("Email")).toHaveValue(SAM.email);
  await expect(page.getByLabel("Your name")).toHaveValue(SAM.name);
  await page.getByLabel("Your name").fill("Sam R.");
  const password = page.getByLabel("Password", { exact: true });
  await password.fill("long enough");
  await page.getByRole("button", { name: "Show password" }).click();
  await expect(password).toHaveAttribute("type", "text");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/inbox/);
  expect(db.me).toMatchObject({ name: "Sam R.", role: "agent" });
  expect(db.password).toBe("long enough");
  expect(
    server.requests.filter((request) => request.includes(token)),
    "no request URL contains the token",
  ).toEqual([]);
});

test("revoked or truncated link explains what to do", async ({ page, server }) => {
  for (const fragment of ["#gone", ""]) {
    await page.goto(`${server.url}/invite${fragment}`);
    await expect(page.getByRole("heading", { name: "This link isn't valid" })).toBeVisible();
    await expect(page.getByText("Ask the sender for a new link")).toBeVisible();
  }
  await expectAccessibleEverywhere(page);
  await page.getByRole("link", { name: "Go to login" }).click();
  await expect(page).toHaveURL(/\/login/);
});
