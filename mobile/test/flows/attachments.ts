import { readFileSync } from "node:fs";
import { screen } from "@testing-library/react-native";
import { Platform } from "react-native";
import { disk } from "../fakes/disk.ts";
import { hardware } from "../fakes/hardware.ts";
import {
  chatWith,
  eventually,
  expectDraft,
  openChat,
  openedUrls,
  press,
  reply,
  restart,
  see,
  setOnline,
  type,
} from "../phone.ts";

const savedFiles = () => Object.keys(disk.entries).filter((key) => key.startsWith("documents/"));

describe("attachments", () => {
  test("a photo and a recording made offline are uploaded after a restart", async () => {
    const customer = await chatWith("Pia");
    await setOnline(false);
    await press("Choose photos");
    await press("Record a voice message");
    await press(/Stop recording/);
    await screen.findByLabelText("Remove voice message");
    await reply("Here's the part");
    await restart(() => setOnline(true));
    const files = [
      { kind: "photo", state: "here" },
      { kind: "voice", state: "here" },
    ];
    await eventually(customer.replies, [{ body: "Here's the part", files }]);
    await eventually(savedFiles, []);
    await openChat("Pia");
    await screen.findByLabelText("Open photo");
    await press(/Play voice message/);
    await eventually(() => hardware.played, [expect.stringContaining("/files/")]);
  });

  test("leaving the chat keeps a recording, and canceling doesn't", async () => {
    await chatWith("Lea");
    await press("Record a voice message");
    await press("Cancel");
    await press("Record a voice message");
    await see(/Stop recording/);
    await press("Back to inbox");
    await openChat("Lea");
    expect(await screen.findAllByLabelText("Remove voice message")).toHaveLength(1);
  });

  test("a message that arrives behind the camera isn't marked as seen", async () => {
    const customer = await chatWith("Cam");
    const picker = Promise.withResolvers<void>();
    hardware.whilePicking = () => picker.promise;
    await press("Take a photo");
    for (const text of ["Hurry", "Please"]) {
      await customer.write(text);
      await see(text);
    }
    const { last_seq, seen_by_agent } = await customer.details();
    expect(seen_by_agent).toBeLessThan(last_seq - 1);
    picker.resolve();
    await eventually(customer.details, { seen_by_agent: last_seq });
  });

  test("a rejected photo is flagged until it's removed", async () => {
    await chatWith("Rex");
    hardware.photo = "data:,not a photo";
    await press("Take a photo");
    await press("Send");
    await see(/^Photo not sent\./);
    await press("Back to inbox");
    await see("An attachment wasn't sent.");
    await press("Review");
    await press("Remove");
    await see("Photo wasn't uploaded");
    await eventually(savedFiles, []);
  });

  test("a denied camera or microphone is explained, and keeps the draft", async () => {
    await chatWith("Dana");
    hardware.isAllowed = false;
    await type("Reply", "See this");
    await press("Take a photo");
    await see("Deskbell can't use the camera. Allow it in your phone's settings.");
    await press("Record a voice message");
    await see("Deskbell can't use the microphone. Allow it in your phone's settings.");
    await expectDraft("See this");
  });

  test("a WebM recording plays on Android, and opens in the browser on an iPhone", async () => {
    const customer = await chatWith("Wim");
    await customer.sendFile(
      "voice",
      new Uint8Array(readFileSync("../crates/media/tests/recordings/firefox.webm")),
    );
    await press(Platform.OS === "ios" ? "Open voice message" : /Play voice message/);
    await eventually(
      () => (Platform.OS === "ios" ? openedUrls : hardware.played),
      [expect.stringContaining("/files/")],
    );
  });
});
