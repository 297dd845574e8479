import { describe, expect, it } from "vitest";
import {
  moveReply,
  removeReply,
  restoreReply,
  upsertReply,
  validateReply,
} from "../src/features/quick-replies/list-edits.ts";
import { nextStep, parseSetupCode, resolveStep } from "../src/features/setup/steps.ts";

const reply = (id: string) => ({ id, title: `Title ${id}`, body: `Body ${id}` });
const list = ["a", "b", "c"].map(reply);
const ids = (replies: readonly { id: string }[]) => replies.map(({ id }) => id).join("");

describe("quick reply edits", () => {
  it("apply to any list state", () => {
    expect(ids(upsertReply(reply("d"))(list))).toBe("abcd");
    expect(upsertReply({ ...reply("b"), title: "Other" })(list)[1]?.title).toBe("Other");
    expect(ids(upsertReply(reply("b"))([]))).toBe("b");
    expect(ids(removeReply("b")(list))).toBe("ac");
    expect(ids(removeReply("z")(list))).toBe("abc");
    expect(ids(moveReply("c", 0)(list))).toBe("cab");
    expect(ids(moveReply("z", 0)(list))).toBe("abc");
  });

  it("can be undone", () => {
    expect(ids(restoreReply(reply("b"), 1)(removeReply("b")(list)))).toBe("abc");
    expect(ids(restoreReply(reply("b"), 1)(list))).toBe("abc");
    expect(ids(restoreReply(reply("b"), 9)([]))).toBe("b");
  });
});

it("validation reports errors per field and counts characters", () => {
  expect(validateReply({ title: " ", body: "" })).toEqual({
    title: "Enter a title.",
    body: "Enter a message.",
  });
  expect(validateReply({ title: "👍".repeat(40), body: "Yes" })).toEqual({});
  expect(validateReply({ title: "👍".repeat(41), body: "x".repeat(1_001) })).toEqual({
    title: "Use 40 characters or fewer.",
    body: "Use 1,000 characters or fewer.",
  });
});

describe("setup wizard", () => {
  it("resumes where the user left off", () => {
    const none = {
      account: false,
      phone: false,
      hours: false,
      terms: undefined,
      twilio: false,
      test: false,
      website: false,
    };
    const loggedIn = { ...none, account: true };
    expect(resolveStep("website", none)).toBe("account");
    expect(resolveStep(undefined, loggedIn)).toBe("phone");
    expect(resolveStep("account", { ...loggedIn, phone: true, hours: true })).toBe("twilio");
    expect(resolveStep("website", loggedIn)).toBe("website");
    expect(resolveStep("test", loggedIn)).toBe("website");
    expect(nextStep("hours", loggedIn)).toBe("twilio");
    expect(nextStep("hours", { ...loggedIn, terms: false })).toBe("terms");
    expect(nextStep("website", loggedIn)).toBeNull();
  });

  it("extracts the setup code from pasted text", () => {
    expect(parseSetupCode(" abc ")).toBe("abc");
    expect(parseSetupCode("https://desk.example/setup#abc")).toBe("abc");
    expect(parseSetupCode("#abc")).toBe("abc");
    expect(parseSetupCode("")).toBe("");
  });
});
