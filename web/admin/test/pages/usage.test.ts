import { within } from "@testing-library/react";
import { expect } from "vitest";
import { noticesOf } from "../../../e2e/fake/admin/notice-state.ts";
import { orgOf } from "../../../e2e/fake/admin/organization-state.ts";
import { open, test } from "./harness.tsx";
import { expectNoText, expectText, find } from "./user-actions.ts";

async function openUsage(): Promise<HTMLElement> {
  await open("/notifications/usage");
  return find("region", "Daily limits");
}

test("usage is shown against the daily limit, with its estimated cost", async ({ db }) => {
  noticesOf(db).seed();
  noticesOf(db).spent = { today: 170, month: 900 };
  const card = await openUsage();
  expect(await find("meter", "Team texts today", card)).toHaveAttribute("aria-valuetext", "170 of 200 texts");
  await expectText("close to today's limit", card);
  await expectText("$7.47", card);
  await expectText("Estimated at $0.0083 per text, as set under Costs", card);
});

test("reaching the limit shows a warning, and cost is hidden without a price", async ({ db }) => {
  noticesOf(db).spent = { today: 200, month: 930 };
  orgOf(db).settings.price_per_segment = null;
  const card = await openUsage();
  await expectText("You've reached today's limit.", card);
  await expectText("930 texts", card);
  await expectNoText("$", card);
});

test("texts to customers count against their own limit", async ({ db }) => {
  noticesOf(db).spent = { today: 210, month: 900 };
  noticesOf(db).spentOnCustomers = { today: 100, month: 300 };
  const card = await openUsage();
  const [staff, customers] = await within(card).findAllByRole("meter");
  expect(staff).toHaveTextContent("110 of 200 texts");
  expect(customers).toHaveTextContent("100 of 100 texts");
  await expectText("You've reached today's limit for customer texts", card);
  await expectText("600 texts to your team and 300 texts to customers", card);
  await expectNoText(/today's limit(?! for customer texts)/, card);
});
