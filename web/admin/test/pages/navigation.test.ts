import { screen } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect } from "vitest";
import { open, test } from "./harness.tsx";
import { find, press, pressEnter } from "./user-actions.ts";

test.for([
  ["/connections#tokens", "/integrations", "API tokens"],
  ["/connections#after-chat", "/widget/ratings", "Ratings and transcripts"],
  ["/hours/", "/business", "Business hours"],
  ["/hours#automatic", "/replies/auto", "Auto-replies"],
  ["/notifications#people", "/notifications", "Recipients"],
  ["/notifications#customers", "/replies/offline", "Offline replies"],
  ["/notifications#quiet-hours", "/notifications/rules", "Quiet hours"],
  ["/notifications?abcDEF12#limits", "/notifications/usage", "Daily limits"],
  ["/notifications/routing#calls", "/notifications/calls", "Incoming calls"],
  ["/notifications/who-is-told#turns", "/notifications/routing", "On-call rotation"],
  ["/numbers", "/reports", "Reports"],
  ["/quick-replies", "/replies", "Quick replies"],
  ["/website#install", "/widget", "Installation"],
] as const)("legacy URL %s opens %s", async ([old, path, heading]) => {
  const currentPath = await open(old);
  await find("heading", heading);
  expect(currentPath()).toBe(path);
});

test("bookmarked delivery log search keeps its filter", async () => {
  const currentPath = await open("/notifications?q=Ada");
  await screen.findByDisplayValue("Ada");
  expect(currentPath()).toBe("/notifications/log");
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
