import { describe, expect, it } from "vitest";
import { faults, moved, put, restore, without } from "../src/features/quick-replies/changes.ts";
import { after, codeIn, stepFor } from "../src/features/setup/steps.ts";

const reply = (id: string) => ({ id, title: `Title ${id}`, body: `Body ${id}` });
const list = ["a", "b", "c"].map(reply);
const ids = (replies: readonly { id: string }[]) => replies.map(({ id }) => id).join("");

describe("quick reply edits", () => {
  it("apply to any list state", () => {
    expect(ids(put(reply("d"))(list))).toBe("abcd");
    expect(put({ ...reply("b"), title: "Other" })(list)[1]?.title).toBe("Other");
    expect(ids(put(reply("b"))([]))).toBe("b");
    expect(ids(without("b")(list))).toBe("ac");
    expect(ids(without("z")(list))).toBe("abc");
    expect(ids(moved("c", 0)(list))).toBe("cab");
    expect(ids(moved("z", 0)(list))).toBe("abc");
  });

  it("can be undone", () => {
    expect(ids(restore(reply("b"), 1)(without("b")(list)))).toBe("abc");
    expect(ids(restore(reply("b"), 1)(list))).toBe("abc");
    expect(ids(restore(reply("b"), 9)([]))).toBe("b");
  });
});

it("validation reports errors per field and counts characters", () => {
  expect(faults({ title: " ", body: "" })).toEqual({
    title: "Enter a title.",
    body: "Enter a message.",
  });
  expect(faults({ title: "👍".repeat(40), body: "Yes" })).toEqual({});
  expect(faults({ title: "👍".repeat(41), body: "x".repeat(1_001) })).toEqual({
    title: "Use 40 characters or fewer.",
    body: "Use 1,000 characters or fewer.",
  });
});

describe("setup wizard", () => {
  it("resumes where the user left off", () => {
    expect(stepFor(undefined, { loggedIn: false, recipients: 0 })).toBe("account");
    expect(stepFor("website", { loggedIn: false, recipients: 0 })).toBe("account");
    expect(stepFor(undefined, { loggedIn: true, recipients: 0 })).toBe("phone");
    expect(stepFor(undefined, { loggedIn: true, recipients: 1 })).toBe("test");
    expect(stepFor("account", { loggedIn: true, recipients: 1 })).toBe("test");
    expect(stepFor("website", { loggedIn: true, recipients: 0 })).toBe("website");
    expect(stepFor("test", { loggedIn: true, recipients: 0 })).toBe("website");
    expect(after("phone")).toBe("test");
    expect(after("website")).toBeNull();
  });

  it("extracts the setup code from pasted text", () => {
    expect(codeIn(" abc ")).toBe("abc");
    expect(codeIn("https://desk.example/setup#abc")).toBe("abc");
    expect(codeIn("#abc")).toBe("abc");
    expect(codeIn("")).toBe("");
  });
});
