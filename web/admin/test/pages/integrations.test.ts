import { expect } from "vitest";
import { integrationsOf } from "../../../e2e/fake/admin/integrations.ts";
import { open, test } from "./harness.tsx";
import {
  chooseFromMenu,
  click,
  expectFieldError,
  expectGone,
  expectText,
  fill,
  press,
  select,
} from "./user-actions.ts";

test("webhook keeps its saved credentials unless they're edited", async ({ db }) => {
  await open("/integrations");
  await press("Add webhook");
  await fill("Endpoint URL", "https://ntfy.example/chats");
  await select("Format", "Plain text (ntfy)");
  await select("Authentication", "Custom header");
  await fill("Header name", "Authorization");
  await press("Add");
  await expectFieldError("Header value", /Enter the header value/);
  await fill("Header value", "Bearer hush");
  await press("Add");
  await expectGone("dialog");

  await chooseFromMenu("More actions for ntfy.example", "Edit…");
  await expectText("Leave this blank to keep the saved one.");
  await select("Format", "JSON");
  await press("Save");
  await expectGone("dialog");
  expect(integrationsOf(db).webhooks).toMatchObject([
    { format: "json", auth: { type: "header", name: "Authorization" } },
  ]);
});

test("token can be read-only", async () => {
  await open("/integrations");
  await press("Create token");
  await fill("Name", "Dashboard");
  await click("checkbox", /^Read-only/);
  await press("Create");
  await press("Done");
  await expectText("Agent, read-only");
});
