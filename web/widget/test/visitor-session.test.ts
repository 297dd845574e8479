// @vitest-environment happy-dom
/** People who share a browser must not see each other's chats. */
import { beforeEach, expect, test } from "vitest";
import type { ConversationKey, Options, VisitorDetails } from "../src/contract.ts";
import { createBrowserStorage } from "../src/ports/storage.ts";
import type { FilesLoader } from "../src/ui/files-loader.ts";
import { UnsentInput } from "../src/ui/unsent-input.ts";
import { VisitorSession } from "../src/ui/visitor-session.ts";
import { Harness } from "./harness.ts";

const NO_FILES: FilesLoader = {
  load: async () => undefined,
  choose: () => undefined,
  record: () => undefined,
  sync: () => undefined,
};

const ANN = { email: "ann@example.com" };
const BEN = { email: "ben@example.com" };
const loggedInAs = (sub: string) => ({ token: `header.${btoa(JSON.stringify({ sub }))}.signature` });

let harness: Harness;
beforeEach(() => {
  localStorage.clear();
  harness = new Harness(1);
});

/** Replaces the previous page, as a navigation does. */
function openPage(visitor: VisitorDetails, key?: ConversationKey) {
  const options: Options = { locale: "en", fallbackUrl: "", visitor };
  const storage = createBrowserStorage(() => undefined);
  const engine = harness.openTab(0, storage);
  const session = new VisitorSession({ options, key }, engine, storage, new UnsentInput(storage), NO_FILES);
  session.reconcile();

  const settle = async () => {
    await harness.clock.advance(60_000);
    session.reconcile();
  };
  const identify = (next: VisitorDetails) => {
    options.visitor = next;
    session.reconcile();
  };
  const onScreen = () => {
    const { state, draft } = session.view();
    return [...state.timeline.messages, ...state.outbox, { body: draft }]
      .map(({ body }) => body)
      .filter(Boolean);
  };
  return { session, engine, settle, identify, onScreen };
}

async function chatAs(visitor: VisitorDetails) {
  const page = openPage(visitor);
  page.session.send("The key is under the mat", false);
  await page.settle();
  page.session.typeMessage("The code is 47");
  page.session.typeContact({ phone: "415 555 0101" });
  return page;
}

test("the same visitor keeps their chat and draft on the next page", async () => {
  await chatAs(ANN);

  const page = openPage(ANN);
  await page.settle();

  expect(page.onScreen()).toEqual(["The key is under the mat", "The code is 47"]);
  expect(page.session.view().typed).toEqual({ phone: "415 555 0101" });
});

test("a different visitor sees nothing, and nothing stays on the device", async () => {
  const page = await chatAs(ANN);

  page.identify(BEN);

  expect(page.onScreen()).toEqual([]);
  expect(page.session.view().typed).toEqual({});
  expect({ ...localStorage }).toEqual({ "deskbell:visitor": JSON.stringify(BEN) });
});

test("unsent messages stay hidden until they're sent, and the next visitor's wait behind them", async () => {
  const page = openPage(ANN);
  harness.chat.up = false;
  page.session.send("From Ann", false);
  const annsToken = page.engine.state.identity?.token;

  page.identify(BEN);
  page.session.typeMessage("From Ben");
  page.session.send("From Ben", false);
  await page.settle();
  expect(page.onScreen()).toEqual(["From Ben"]);
  expect(page.engine.state.outbox).toMatchObject([{ body: "From Ann" }]);
  expect(JSON.stringify({ ...localStorage })).not.toContain("From Ben");

  harness.chat.up = true;
  await page.settle();
  expect(harness.chat.log).toMatchObject([{ body: "From Ann" }]);
  expect(page.engine.state.outbox).toMatchObject([{ body: "From Ben" }]);
  expect(page.engine.state.identity?.token).not.toBe(annsToken);
});

test("a logged-in visitor's chat is hidden until the page identifies them again", async () => {
  await chatAs(loggedInAs("ann"));

  const page = openPage({});
  await page.settle();
  expect(page.onScreen()).toEqual([]);
  expect(page.session.view().typed).toEqual({});

  page.identify(loggedInAs("ann"));
  expect(page.onScreen()).toEqual(["The key is under the mat", "The code is 47"]);
});

test("a guest who writes after a logout starts a chat of their own", async () => {
  const annsToken = (await chatAs(loggedInAs("ann"))).engine.state.identity?.token;

  const page = openPage({});
  page.session.send("From a guest", false);
  page.session.reconcile();

  expect(page.onScreen()).toEqual(["From a guest"]);
  expect(page.engine.state.identity?.token).not.toBe(annsToken);
});

test("a link that we texted opens the chat without a login", async () => {
  await chatAs(loggedInAs("ann"));

  const page = openPage({}, { conversationId: "chat", token: "from-link" });
  await page.settle();

  expect(page.onScreen()).toContain("The key is under the mat");
});

test.each([
  ["an unsaved name", undefined, { name: "Ann" }, { name: "Ben" }],
  ["a saved number", { name: "Ann", phone: "415 555 0101" }, {}, { ...BEN, phone: "415 555 0102" }],
])("a guest's chat is cleared when someone who doesn't match %s logs in", async (_, saved, unsaved, next) => {
  const page = openPage({});
  page.session.send("From Ann", false, saved);
  page.session.typeContact(unsaved);
  await page.settle();

  page.identify(next);

  expect(page.onScreen()).toEqual([]);
});

test.each(["its owner returns", "a reset", "nothing"])(
  "what's typed over a hidden chat doesn't reach someone else, after %s",
  async (between) => {
    await chatAs(loggedInAs("ann"));
    const page = openPage({});
    page.session.typeMessage("My code is 12");
    if (between === "its owner returns") {
      page.identify(loggedInAs("ann"));
    } else if (between === "a reset") {
      page.session.clear();
      page.identify(loggedInAs("cy"));
    } else {
      page.session.typeContact({ name: "Ann" });
    }

    page.identify({ ...loggedInAs("ben"), name: "Ben" });

    expect(page.onScreen()).toEqual([]);
    expect(page.session.view().typed).toEqual({});
  },
);

test("an identified visitor is stored at once, so that a reset in another tab is noticed", () => {
  openPage(ANN);

  expect(localStorage.getItem("deskbell:visitor")).toBe(JSON.stringify(ANN));
});

test("the host page can prefill a message over a hidden chat", async () => {
  await chatAs(loggedInAs("ann"));
  const page = openPage({});

  page.session.prefill("About my order");

  expect(page.onScreen()).toEqual(["About my order"]);
});
