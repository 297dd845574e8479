import { act, fireEvent, screen } from "@testing-library/react-native";
import { Platform } from "react-native";
import { notificationCenter } from "../fakes/notifications.ts";
import { network } from "../network.ts";
import {
  chatWith,
  deskbell,
  email,
  eventually,
  logIn,
  openedUrls,
  press,
  restart,
  see,
  setAppState,
  submitLogin,
} from "../phone.ts";

async function turnOn() {
  const phone = await deskbell.addPhone();
  notificationCenter.token = phone.token;
  await logIn();
  await press("Set up");
  await press("Turn on notifications");
  return async () => (await phone.pushes()).map(({ messages }) => messages[0]);
}

async function expectDevices(devices: object[]): Promise<void> {
  const agent = await deskbell.logIn(email);
  await eventually(() => agent("GET", "me/push"), { devices });
}

describe("notifications", () => {
  test("an urgent chat is pushed without its text, and a tap opens it from a cold start", async () => {
    const pushes = await turnOn();
    await see(/Notifications are on/);
    const { id } = await deskbell.startChat("Uma", "Emergency! The basement is flooding");
    const urgency = Platform.OS === "ios" ? { interruptionLevel: "time-sensitive" } : { channelId: "urgent" };
    await eventually(pushes, [{ title: "URGENT chat", body: "Tap for details.", ...urgency }]);
    const [push = { data: {} }] = await pushes();
    if (Platform.OS === "android") {
      expect(notificationCenter.channels.get("urgent")).toMatchObject({ sound: "urgent.wav" });
    }

    notificationCenter.shown.set("earlier", push);
    notificationCenter.shown.set(`foreign_notifications?tag=chat-${id}`, {});
    await restart(() => notificationCenter.tap(push));
    await screen.findByPlaceholderText("Reply to Uma");
    await eventually(() => notificationCenter.shown.size, 0);
    await expectDevices([{ shown_at: expect.any(String) }]);

    await restart(() => notificationCenter.tap(push));
    await see("Inbox");
    expect(screen.queryByLabelText("Reply")).toBeNull();
    await act(() => notificationCenter.tap({ data: { chat: id } }));
    await screen.findByPlaceholderText("Reply to Uma");
  });

  test("preferences outlast the session, and logging out stops notifications", async () => {
    const pushes = await turnOn();
    await fireEvent(await screen.findByLabelText("Show names and messages"), "valueChange", true);
    await expectDevices([{ previews: true }]);
    await fireEvent(screen.getByLabelText("Wait before texting me"), "valueChange", true);
    const agent = await deskbell.logIn(email);
    await eventually(() => agent("GET", "me/push"), { recipient: { text_after_s: 60 } });
    await agent("DELETE", "me/sessions");
    await see(/Your login has expired/);
    await submitLogin();
    await press("Notifications");
    await press("Send urgent test");
    await see(/We'll send it in 10 seconds/);
    await deskbell.startChat("Paz", "Can I get a quote?");
    await eventually(
      pushes,
      expect.arrayContaining([expect.objectContaining({ title: "Paz", body: "Can I get a quote?" })]),
    );
    await press("Log out");
    await see("Scan QR code");
    expect(screen.queryByText(/expired/)).toBeNull();
    await expectDevices([]);
  });

  test("a denied or revoked permission is explained, and unregisters the phone", async () => {
    notificationCenter.willAllow = false;
    await turnOn();
    await see("Notifications are blocked");
    for (const [permission, devices] of [
      ["granted", [{ previews: false }]],
      ["denied", []],
    ] as const) {
      await setAppState("background");
      notificationCenter.setPermission(permission);
      await setAppState("active");
      await expectDevices([...devices]);
    }
    await press("Back to inbox");
    await see("Notifications are off.");
  });

  test("says why notifications won't arrive", async () => {
    notificationCenter.token = null;
    notificationCenter.setPermission("granted");
    await logIn();
    await press("Set up");
    await see(/Couldn't register this phone/);
    await deskbell.addAgent("The number's new owner");
    await restart();
    await press("Set up");
    await see(/Ask an admin to link your phone number/);
    network.intercept = async (request, response) =>
      request.url.endsWith("/me/push")
        ? Response.json({ ...(await response.json()), native_off_because: "It's off." })
        : response;
    await restart();
    await press("Set up");
    await see(/Tell your server administrator: It's off\./);
  });

  test("an empty inbox leaves other notifications in place", async () => {
    const customer = await chatWith("Bo");
    notificationCenter.shown.set("daily limit", {});
    notificationCenter.scheduled.delete("session-expiry");
    await deskbell.asAdmin("POST", `conversations/${customer.id}/close`);
    await restart();
    await see("No chats here.");
    await eventually(() => notificationCenter.scheduled.has("session-expiry"), true);
    expect([...notificationCenter.shown.keys()]).toEqual(["daily limit"]);
  });

  test("a notification can open only its own server's pages", async () => {
    await logIn();
    const own = `${deskbell.admin}/notifications#limits`;
    for (const page of ["https://other.example/", `${deskbell.admin}.example/`, own]) {
      await act(() => notificationCenter.tap({ data: { page, chat: "../notifications" } }));
    }
    expect(openedUrls).toEqual([own]);
    await see("Inbox");
  });
});
