import { screen } from "@testing-library/react-native";
import { disk } from "../fakes/disk.ts";
import { notificationCenter } from "../fakes/notifications.ts";
import { network } from "../network.ts";
import {
  chatWith,
  deskbell,
  eventually,
  expectDraft,
  expectReplies,
  openChat,
  press,
  reply,
  restart,
  see,
  setOnline,
  type,
} from "../phone.ts";

describe("offline", () => {
  test("replies survive a restart and are sent once, in order", async () => {
    const customer = await chatWith("Olga");
    const reminder = () => notificationCenter.scheduled.get(`unsent-${customer.id}`)?.content.title;
    await setOnline(false);
    for (const text of ["One", "Two", "Three"]) {
      await reply(text);
    }
    await eventually(reminder, "Reply not sent");
    await restart();
    await see("Not connected. Chats may be out of date.");
    await see("Your reply to Olga is waiting to send.");

    network.intercept = (request, response) => {
      if (request.method !== "POST") {
        return response;
      }
      network.intercept = null;
      throw new TypeError("The server stored the reply, but the response was lost");
    };
    await setOnline(true);
    await eventually(reminder, undefined);
    await expectReplies(customer, "One", "Two", "Three");
  });

  test("a chat that was never opened is readable, and a reply to it asks if a teammate got there first", async () => {
    await chatWith("Otto");
    const customer = await deskbell.startChat("Nora", "The gate code is 4471");
    await eventually(
      () => Object.keys(disk.entries).some((key) => key.endsWith(`thread:${customer.id}`)),
      true,
    );
    await setOnline(false);
    await restart();
    await openChat("Nora");
    await see("The gate code is 4471");
    await reply("I can come at 3");
    await reply("Or 4");
    await press("Back to inbox");
    await customer.replyAsAdmin("We'll be there at noon");
    await setOnline(true);
    await see("Your reply to Nora wasn't sent.");
    await press("Review");
    await see(/already replied to Nora\.\s“We'll be there at noon”/);
    await press("Edit");
    await expectDraft("I can come at 3\n\nOr 4");
    await reply("Noon it is");
    await expectReplies(customer, "We'll be there at noon", "Noon it is");
  });

  test("a waiting reply can be taken back, and is held if the customer writes during a short outage", async () => {
    const customer = await chatWith("Ivan");
    await setOnline(false);
    await reply("It's $90");
    await press("Cancel send");
    await expectDraft("It's $90");
    await reply("Coming");
    await customer.write("Never mind");
    await setOnline(true);
    await press("Send anyway");
    await expectReplies(customer, "Coming");
  });

  test("a reply to a chat that was deleted meanwhile is flagged", async () => {
    const { id } = await chatWith("Gus");
    await setOnline(false);
    await reply("Too late");
    await deskbell.asAdmin("DELETE", `conversations/${id}`);
    await setOnline(true);
    await see("Not sent: Chat not found.");
    await see("This chat was deleted.");
    expect(screen.queryByText("Edit")).toBeNull();
    await press("Discard");
    expect(screen.queryByText("Too late")).toBeNull();
  });

  test("a full phone warns, and still sends", async () => {
    const customer = await chatWith("Finn");
    disk.isFull = true;
    await type("Reply", "Still works");
    await see(/Your phone is out of space/);
    await press("Send");
    await expectReplies(customer, "Still works");
  });
});
