import { randomUUID } from "node:crypto";
import { fireEvent, screen } from "@testing-library/react-native";
import { FlatList } from "react-native";
import { disk } from "../fakes/disk.ts";
import { network } from "../network.ts";
import {
  chatWith,
  deskbell,
  eventually,
  expectDraft,
  expectReplies,
  openChat,
  openedUrls,
  press,
  reply,
  restart,
  see,
  setAppState,
  type,
} from "../phone.ts";

describe("chat", () => {
  test("updates live, lists urgent chats first, and keeps each chat's draft apart", async () => {
    const ada = await chatWith("Ada");
    await ada.write("<b>Hello?</b>");
    await see("<b>Hello?</b>");
    await deskbell.asAdmin("POST", `conversations/${ada.id}/notes`, {
      client_note_id: randomUUID(),
      body: "Has a dog",
    });
    await see(/Internal note from .*Has a dog/s);
    await type("Reply", "For Ada");
    await press("Back to inbox");
    const ben = await deskbell.startChat("Ben", "Emergency! A pipe burst");
    await eventually(
      () => screen.queryAllByText(/^(Ada|Ben)$/).map(({ children }) => children[0]),
      ["Ben", "Ada"],
    );
    await openChat("Ben");
    await expectDraft("");
    await reply(" Shut off the water 🚰 ");
    await expectReplies(ben, "Shut off the water 🚰");
    await see(/Assigned to you/);
    await restart();
    await openChat("Ada");
    await expectDraft("For Ada");
    expect(await ada.replies()).toEqual([]);
  });

  test("shows the job details, and sets an outcome", async () => {
    const walt = await chatWith("Walt");
    await deskbell.asAdmin("PUT", `conversations/${walt.id}/job-details`, { job_details: "418 Elm St" });
    await see("418 Elm St");
    await press("More actions");
    await press("Booked");
    await see(/^Booked · /);
  });

  test("fills in a quick reply, and holds back a reply that's too long", async () => {
    const { version } = await deskbell.asAdmin<{ version: number }>("GET", "quick-replies");
    const replies = [{ id: randomUUID(), title: "Greeting", body: "Hi {name}, we're on it." }];
    await deskbell.asAdmin("PUT", "quick-replies", { version, replies });
    const customer = await chatWith("Quinn");
    await type("Reply", "a".repeat(4_002));
    await see("Your reply is too long. Shorten it by 2 characters.");
    expect(screen.getByRole("button", { name: "Send" })).toBeDisabled();
    await type("Reply", "");
    await press("Quick replies");
    await press("Greeting");
    await press("Send");
    await expectReplies(customer, "Hi Quinn, we're on it.");
  });

  test("claims, closes after confirming, and reopens", async () => {
    const customer = await chatWith("Cleo");
    await press("Claim chat");
    await eventually(customer.details, { assignee: { name: "Sam" } });
    await press("More actions");
    await press("Close chat");
    await press("Close anyway");
    await see("This chat is closed. Replying reopens it.");
    await press("Back to inbox");
    await fireEvent.press(screen.getByRole("tab", { name: "Closed" }));
    await openChat("Cleo");
    await press("More actions");
    await press("Reopen chat");
    await eventually(customer.details, { closed_at: null });
  });

  test("asks how a call went, even if the app was closed during it", async () => {
    const customer = await chatWith("Cal", { phone: "(415) 555-0134" });
    await press("Call");
    expect(openedUrls).toEqual(["tel:+14155550134"]);
    await restart();
    await openChat("Cal");
    await press("I spoke to them");
    await eventually(customer.details, { waiting_since: null, first_spoke_at: expect.any(String) });
    await see(/^Sam spoke to the customer/);
    await eventually(() => screen.queryByText("How did the call go?"), null);
  });

  test("marks messages as seen only while they're on screen", async () => {
    const customer = await chatWith("Vera");
    await setAppState("inactive");
    await customer.write("Still there?");
    await see("Still there?");
    await setAppState("background");
    await eventually(() => network.sockets.size, 0);
    const { last_seq, seen_by_agent } = await customer.details();
    expect(seen_by_agent).toBeLessThan(last_seq);
    await customer.write("Hello?");
    await setAppState("active");
    await eventually(customer.details, { seen_by_agent: last_seq + 1 });
  });

  test("searches as the user types, and tells namesakes apart", async () => {
    await chatWith("Maria", { phone: "415-555-0171" });
    await deskbell.startChat("Maria", "The water heater hums", { phone: "415-555-0172" });
    await press("Back to inbox");
    await see("415-555-0171");
    await see("Unread");
    await press("Search");
    await type("Search chats", "heater ");
    await see("Results");
    expect(screen.getAllByText("Maria")).toHaveLength(1);
  });

  test("opens a search result at its match", async () => {
    const scrollToIndex = jest.spyOn(FlatList.prototype, "scrollToIndex").mockImplementation(() => {});
    await chatWith("Ada");
    const gus = await deskbell.startChat("Gus", "The gate code is 4471");
    for (const body of ["Hello?", "Are you there?"]) {
      await gus.write(body);
    }
    await press("Back to inbox");

    await press("Search");
    await type("Search chats", "gate code");
    await see("Results");
    await openChat("Gus");

    // The list is inverted, so two later messages come first.
    await eventually(() => scrollToIndex.mock.calls.map(([{ index }]) => index >= 2), [true]);
    scrollToIndex.mockRestore();
  });

  test("erases a deleted chat from the phone", async () => {
    const { id } = await chatWith("Della");
    await type("Reply", "Dear Della");
    await deskbell.asAdmin("DELETE", `conversations/${id}`);
    await see("This chat was deleted.");
    await eventually(() => JSON.stringify(disk.entries).includes("Della"), false);
  });
});
