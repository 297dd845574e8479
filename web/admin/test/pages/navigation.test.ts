import { userEvent } from "@testing-library/user-event";
import { expect } from "vitest";
import { open, test } from "./harness.tsx";
import { find, press, pressEnter } from "./user-actions.ts";

test.for([
  ["/connections?abcDEF12", "/integrations", "Webhooks"],
  ["/notifications?abcDEF12", "/notifications", "Recipients"],
  ["/notifications?abcDEF12#limits", "/notifications/usage", "Daily limits"],
] as const)("texted link %s opens %s", async ([link, path, heading]) => {
  const currentPath = await open(link);
  await find("heading", heading);
  expect(currentPath()).toBe(path);
});

test.for([
  ["twilio", "Twilio and email"],
  ["widget", "Installation"],
  ["on call", "On-call rotation"],
  ["hours", "Business hours"],
  ["webhook", "Webhooks"],
  ["export", "Export data"],
  ["after hours", "Auto-replies"],
] as const)("searching for “%s” opens %s", async ([query, heading]) => {
  await open("/team");
  await press(/^Go to…/);
  await userEvent.type(await find("combobox", "Go to"), query);
  await pressEnter();
  expect(await find("heading", heading)).toBeVisible();
});
