import { screen } from "@testing-library/react";
import { expect } from "vitest";
import { integrationsOf } from "../../../e2e/fake/admin/integrations.ts";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import {
  chooseFromMenu,
  click,
  expectFieldError,
  expectGone,
  expectText,
  field,
  fill,
  find,
  press,
} from "./user-actions.ts";

const memberRow = (name: string) =>
  screen
    .getAllByRole("listitem")
    .map((row) => row.textContent)
    .find((text) => text.includes(name));

test("team of one sees an empty state", async ({ db }) => {
  orgOf(db).teammates = [];
  await open("/team");
  await expectText("It's just you so far");
  await expect.poll(() => document.title).toBe("Team · Deskbell");
});

test("#invite opens the invitation form, which validates and resets its fields", async () => {
  await open("/team#invite");
  await click("checkbox", /^Give them a login/);
  await fill("Email", "kim");
  await press("Add");
  await expectFieldError("Name", /Enter their name/);
  await expectFieldError("Email", /Enter a valid email address/);
  expect(await field("Name")).toHaveFocus();
  await press("Cancel");
  await expectGone("dialog");
  await press(/^Add teammate/);
  expect(await field("Name")).not.toHaveAttribute("aria-invalid");
});

test("roles can change, except the last administrator's", async ({ db }) => {
  await open("/team");
  await chooseFromMenu("Manage Dana Whitfield", /^Edit name and role/);
  await click("radio", /^Agent/);
  await press("Save");
  await expectText("is the only administrator", await find("alert"));
  await press("Cancel");

  await chooseFromMenu("Manage Luis Ortega", /^Edit name and role/);
  await fill("Name", "Luis Ortega-Ruiz");
  await click("radio", /^Administrator/);
  await press("Save");
  await expect.poll(() => memberRow("Luis Ortega-Ruiz")).toContain("Administrator");
  expect(orgOf(db).teammates[0]).toMatchObject({ name: "Luis Ortega-Ruiz", role: "admin" });
});

test("disabling a teammate needs confirmation and can be undone", async ({ db }) => {
  await open("/team");
  await chooseFromMenu("Manage Luis Ortega", /^Disable/);
  await press("Disable", await find("dialog", "Disable Luis Ortega?"));
  await expect.poll(() => memberRow("Luis Ortega")).toContain("Disabled");
  expect(orgOf(db).teammates[0]?.active).toBe(false);
  await chooseFromMenu("Manage Luis Ortega", "Enable");
  await expect.poll(() => memberRow("Luis Ortega")).not.toContain("Disabled");
});

for (const keepsNumber of [false, true]) {
  test(`disabling a teammate stops their texts, and ${keepsNumber ? "can keep" : "removes"} their number`, async ({
    db,
  }) => {
    const phone = noticesOf(db).addRecipient("Luis", "+14155550177", {
      user_id: orgOf(db).teammates[0]?.id ?? null,
    });
    await open("/team");
    await chooseFromMenu("Manage Luis Ortega", /^Disable/);
    expect(await field(/^Also stop texts to/)).toBeChecked();
    if (keepsNumber) {
      await click("checkbox", "Remove their number");
    }

    await press("Disable");
    await expectGone("dialog", "Disable Luis Ortega?");
    expect(phone.verified).toBe(false);
    expect(noticesOf(db).recipients.some(({ id }) => id === phone.id)).toBe(keepsNumber);
  });
}

test("disabling a teammate removes only the selected destinations", async ({ db }) => {
  const integrations = integrationsOf(db);
  const notices = noticesOf(db);
  const webhook = { id: crypto.randomUUID(), host: "luis.example" };
  integrations.webhooks.push({
    id: webhook.id,
    url: "https://luis.example",
    events: [],
    secret: "",
    sentence_only: false,
    created_at: "",
  });
  integrations.postChat.copies_to = "me@luis.example";
  const recipients = [
    notices.addRecipient("Spare", "+14155550177"),
    notices.addRecipient("Office", "+14155550178"),
  ];
  orgOf(db).access = {
    tokens: ["CRM"],
    users: orgOf(db).members.slice(0, 1),
    webhooks: [webhook],
    recipients,
    copies_to: "me@luis.example",
  };
  await open("/team");
  await chooseFromMenu("Manage Luis Ortega", /^Disable/);
  await expectText("API tokens will be deleted: CRM");
  expect(screen.queryByText(/^Also disable/), "your own account isn't offered").toBeNull();
  for (const name of ["Remove webhook", "Stop emailing transcripts", "Remove recipient Spare"]) {
    await click("checkbox", name);
  }
  await press("Disable");
  await expectGone("dialog", "Disable Luis Ortega?");
  expect([integrations.webhooks, integrations.postChat.copies_to]).toEqual([[], null]);
  expect(recipients.map(({ id }) => notices.recipients.some((recipient) => recipient.id === id))).toEqual([
    false,
    true,
  ]);
});

test("dialog shows a rate limit error and allows a retry", async ({ server }) => {
  await open("/team");
  await chooseFromMenu("Manage Luis Ortega", /^Reset password/);
  server.rejections.push({
    status: 429,
    body: { code: "too_many_requests" },
    headers: { "Retry-After": "90" },
  });
  await press("Create link");
  await expectText("Try again in 2 minutes", await find("alert", undefined, await find("dialog")));
  await press("Create link");
  await expectText("/invite#");
});
