import { expect, test } from "vitest";
import {
  findingOf,
  partName,
  size,
  standingOf,
  summaryOf,
  troublesIn,
} from "../src/features/health/words.ts";

const word = (status: "ok" | "warning" | "alarm") => ({ part: "sms" as const, status, title: "" });

test("summary reports the worst status", () => {
  expect(summaryOf([word("ok"), word("ok")]).standing).toBe("good");
  expect(summaryOf([word("ok"), word("warning")]).standing).toBe("warning");
  expect(summaryOf([word("warning"), word("alarm"), word("ok")])).toEqual({
    standing: "bad",
    text: "Something isn't working.",
  });
});

test("treats unknown statuses as warnings", () => {
  expect(standingOf("strange")).toBe("warning");
  expect(standingOf("failed")).toBe("bad");
});

test("formats component names and sizes", () => {
  expect(partName("dead_letters")).toBe("Failed events");
  expect(partName("public_addresses")).toBe("Public URLs");
  expect(partName("Broker")).toBe("Message queue");
  expect([size(412), size(1_250)]).toEqual(["412 bytes", "1.3 kB"]);
});

test("separates technical details and still suggests a next step", () => {
  const title = "Nobody is texted. The broker cannot be reached.";
  expect(
    findingOf("broker", { status: "alarm", title, remedy: "Set AMQP_URL. Then restart." }),
  ).toMatchObject({
    title: "Nobody is texted.",
    remedy: "Contact your server administrator.",
    technical: "The broker cannot be reached. Set AMQP_URL. Then restart.",
  });
  const plain = { status: "warning", title: "texts are off", remedy: "They send START." };
  expect(findingOf("sms", plain)).toMatchObject({
    title: "Texts are off.",
    remedy: plain.remedy,
    technical: "",
  });
});

test("sorts problems by severity", () => {
  const all = [word("warning"), word("ok"), word("alarm")].map((one) => findingOf(one.part, one));
  expect(troublesIn(all).map(({ standing }) => standing)).toEqual(["bad", "warning"]);
});
