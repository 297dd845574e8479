import { expect, test } from "vitest";
import { customerName } from "../src/conversations/customer-name.ts";

// The test in `visitor_name.rs` has the same examples.
test.each([
  ["019b0000-0000-7000-8000-000000000000", null, "Visitor 1000"],
  ["019b0000-0000-7000-8000-abcd00000eed", " ", "Visitor 4821"],
  ["019b0000-0000-7000-8000-0000ffffffff", null, "Visitor 6295"],
  ["019b0000-0000-7000-8000-0000ffffffff", "Dana", "Dana"],
])("chat %s with the name %j is shown as %s", (id, name, expected) => {
  expect(customerName({ id, name })).toBe(expected);
});
