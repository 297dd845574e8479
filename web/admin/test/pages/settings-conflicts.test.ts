/** Every settings form handles a teammate's concurrent save the same way. */
import { waitFor } from "@testing-library/react";
import { describe, expect } from "vitest";
import { problem } from "../../../e2e/fake/admin/route-helpers.ts";
import { open, test } from "./harness.tsx";
import { expectGone, expectText, field, fill, find, press } from "./user-actions.ts";

type Json = Record<string, unknown>;

interface Form {
  page: string;
  /** The button that opens the form, if it's in a dialog. */
  button?: string;
  endpoint: string;
  input: [label: string, path: string];
  values?: [mine: string | number, theirs: string | number];
  /** The conflict dialog's text, if it isn't just the label and both values. */
  summary?: string;
  unrelated: [path: string, value: unknown];
}

const WIDGET: Form = {
  page: "/widget",
  endpoint: "site",
  input: ["Button label", "widget.label"],
  unrelated: ["widget.colour", "#22313f"],
};

const FORMS: Record<string, Form> = {
  notifications: {
    page: "/notifications/usage",
    endpoint: "notifications/settings",
    input: ["Team texts per day", "daily_cap_segments"],
    values: [300, 50],
    summary: "Daily limitTheirs50 textsYours300 texts",
    unrelated: ["unassigned_after_s", 600],
  },
  business: {
    page: "/business",
    endpoint: "notifications/settings",
    input: ["Business name", "business_name"],
    unrelated: ["country", "CA"],
  },
  "emergency phone": {
    page: "/business",
    endpoint: "site",
    input: ["Emergency phone number", "emergency_phone"],
    values: ["415 555 0111", "415 555 0122"],
    unrelated: ["allowed_origins", ["https://ace.example"]],
  },
  routing: {
    page: "/notifications/routing",
    endpoint: "routing",
    input: ["Call", "routing.urgent.call_after_min"],
    values: [3, 30],
    summary: "Escalation",
    unrelated: ["routing.share.most", 2],
  },
  widget: WIDGET,
  "post-chat": {
    page: "/widget/ratings",
    endpoint: "after-chat",
    input: ["Review link", "review_url"],
    values: ["https://mine.example", "https://theirs.example"],
    unrelated: ["ask_rating", true],
  },
  "auto-replies": {
    page: "/replies/auto",
    button: "Edit Urgent chat",
    endpoint: "auto-replies",
    input: ["English", "urgent.texts.en"],
    unrelated: ["urgent.texts.de", "Hallo"],
  },
  "quick replies": {
    page: "/replies",
    button: "Edit On my way",
    endpoint: "quick-replies",
    input: ["Message", "replies.0.body"],
    unrelated: ["replies.0.title", "Coming"],
  },
};

const load = async ({ endpoint }: Form): Promise<Json> => (await fetch(`/api/v1/${endpoint}`)).json();

async function saveAsTeammate(form: Form, path: string, value: unknown): Promise<void> {
  const settings = await load(form);
  const keys = path.split(".");
  const last = keys.pop() ?? path;
  keys.reduce((parent, key) => parent[key] as Json, settings)[last] = value;
  const response = await fetch(`/api/v1/${form.endpoint}`, {
    method: "PUT",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify(settings),
  });
  expect(response.status).toBe(200);
}

describe.each(Object.entries(FORMS))("%s", (_, form) => {
  const [label, path] = form.input;
  const [mine, theirs] = form.values ?? ["Hello", "Welcome"];

  test.for([
    ["merges an unrelated change silently", null, mine],
    ["Keep mine overwrites only the conflicting field", "Keep mine", mine],
    ["Keep theirs drops the conflicting edit", "Keep theirs", theirs],
  ] as const)("%s", async ([, choice, expected]) => {
    await open(form.page);
    if (form.button) {
      await press(form.button);
    }
    await fill(label, String(mine));
    await saveAsTeammate(form, ...form.unrelated);
    if (choice) {
      await saveAsTeammate(form, path, theirs);
    }
    await press("Save");
    if (choice) {
      const dialog = await find("dialog", "Conflicting changes");
      expect(dialog).toHaveTextContent(form.summary ?? `${label}Theirs${theirs}Yours${mine}`);
      expect(await load(form)).toHaveProperty(path, theirs);
      await press(choice, dialog);
    }
    await expectGone("dialog");
    await expectGone("group", "Unsaved changes");
    await waitFor(async () => expect(await load(form)).toHaveProperty(path, expected));
    expect(await load(form)).toHaveProperty(...form.unrelated);
    if (!form.button) {
      expect(await field(label)).toHaveValue(String(expected));
    }
  });
});

test("Keep theirs saves the other edits, and Undo reverts only those", async () => {
  await open(WIDGET.page);
  await fill("Button label", "Mine");
  await fill("Greeting", "Hello");
  await saveAsTeammate(WIDGET, "widget.label", "Theirs");
  await press("Save");
  await press("Keep theirs");
  await find("button", "Undo");
  expect((await load(WIDGET)).widget).toMatchObject({ label: "Theirs", greeting: "Hello" });
  await press("Undo");
  await waitFor(async () =>
    expect((await load(WIDGET)).widget).toMatchObject({ label: "Theirs", greeting: null }),
  );
});

test("saving stops after four version conflicts and keeps the edit", async ({ server }) => {
  await open(WIDGET.page);
  await fill("Button label", "Mine");
  server.rejections.push(...Array.from({ length: 5 }, () => problem("settings_changed")));
  await press("Save");
  await expectText(/Someone else changed these settings/);
  expect(server.requests.filter((request) => request.startsWith("PUT"))).toHaveLength(4);
  expect(await field("Button label")).toHaveValue("Mine");
});
