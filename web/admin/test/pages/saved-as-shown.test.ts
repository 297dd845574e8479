/** Forms save what's on screen: nothing typed is dropped, and nothing is made up. */
import { fireEvent, screen, waitFor } from "@testing-library/react";
import { expect } from "vitest";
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

test("setup keeps a choice of no hours, quiet hours, or calls", async ({ db }) => {
  Object.assign(orgOf(db).settings, { opening_hours: null, quiet_hours: null });
  await open("/setup?step=hours");
  await click("switch", /^Always open/);
  await click("checkbox", /^Hold routine notifications/);
  await click("radio", "No, only text");
  await press("Continue");
  await expectText("Connect Twilio");

  await open("/setup?step=hours");
  await expectText("we'll text you even about a price question");
  await press("Continue");
  await expectText("Connect Twilio");
  expect(orgOf(db).settings).toMatchObject({ opening_hours: null, quiet_hours: null });
});

test("Save adds a website that was only typed", async ({ db }) => {
  await open("/widget");
  await fill("Add a website", "a.example, b.example");
  await press("Save");
  await expectFieldError("Add a website", /^Enter one website/);

  await fill("Add a website", "www.shop.example");
  await press("Save");
  await waitFor(() => expect(orgOf(db).site.allowed_origins).toContain("https://www.shop.example"));
  await expectGone("group", "Unsaved changes");
});

test("an auto-reply's delay must be a number", async () => {
  await open("/replies/auto");
  await press("Edit No reply yet");
  await fill("Send after (minutes)", "2 hours");
  await press("Save");
  await expectFieldError("Send after (minutes)", /whole number/);
});

test("retyping a recipient's number in another format keeps it confirmed", async ({ db }) => {
  const sam = noticesOf(db).addRecipient("Sam", "+14155552671");
  await open("/notifications");
  await chooseFromMenu("More actions for Sam", "Edit");
  await fill("Mobile number", "415-555-2671");
  await expectText("2671 · United States");
  expect(await find("checkbox", /^This is their number/)).toBeChecked();

  await fill("Mobile number", "415-555-2672");
  expect(await find("checkbox", /^This is their number/)).not.toBeChecked();

  await fill("Mobile number", "(415) 555 2671");
  await press("Save");
  await expectGone("dialog");
  expect(sam).toMatchObject({ phone: "+14155552671", verified: true });
});

test("an admin who is named after their email address is asked for their name", async ({ db }) => {
  db.me.name = "dana";
  await open("/inbox");
  await expectText("Customers see you as “dana”");
  await click("link", "Add your name");
  await fill("Your name", "Dana W.");
  await press("Save");
  await waitFor(() => expect(db.me.name).toBe("Dana W."));
});

test("a form that's being saved ignores Enter and keeps its result", async ({ db }) => {
  await open("/setup?step=phone");
  await fill("Your mobile number", "415 555 2671");
  const number = await field("Your mobile number");

  fireEvent.click(await find("button", "Continue"));
  await waitFor(() => expect(number).toHaveAttribute("readonly"), { interval: 1 });
  const save = screen.getByRole("button", { name: "Saving…" });
  expect(save).toHaveAttribute("type", "submit");
  expect(fireEvent.click(save), "the click that Enter causes is canceled").toBe(false);
  fireEvent.change(number, { target: { value: "415 555 2672" } });

  await expectText("When are you open?");
  expect(noticesOf(db).recipients).toMatchObject([{ phone: "+14155552671" }]);
});
