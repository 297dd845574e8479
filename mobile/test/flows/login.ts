import { createHmac } from "node:crypto";
import { fireEvent, screen } from "@testing-library/react-native";
import { parseAddress } from "../../src/account/address.ts";
import { disk } from "../fakes/disk.ts";
import { notificationCenter } from "../fakes/notifications.ts";
import { network } from "../network.ts";
import {
  chatWith,
  deskbell,
  email,
  eventually,
  expectDraft,
  expectReplies,
  launch,
  logIn,
  openChat,
  press,
  reply,
  restart,
  see,
  setOnline,
  submitLogin,
  type,
} from "../phone.ts";

function totp(base32: string): string {
  const bits = [...base32]
    .map((digit) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(digit).toString(2).padStart(5, "0"))
    .join("");
  const key = Buffer.from(bits.match(/.{8}/g)?.map((byte) => Number.parseInt(byte, 2)) ?? []);
  const step = Buffer.alloc(8);
  step.writeUInt32BE(Math.floor(Date.now() / 30_000), 4);
  const hash = createHmac("sha1", key).update(step).digest();
  return String((hash.readUInt32BE(hash.readUInt8(19) & 15) & 0x7fffffff) % 1e6).padStart(6, "0");
}

const savedText = () => JSON.stringify(disk.entries);

describe("login", () => {
  test("accepts addresses as people type and paste them", () => {
    for (const text of [
      "desk.example.com",
      " Desk.Example.com/ \n",
      "HTTPS://desk.example.com:443/phone?a#b",
    ]) {
      expect(parseAddress(text)).toBe("https://desk.example.com");
    }
    for (const text of ["", "desk example", "sam@example.com", "ftp://example.com", "https://"]) {
      expect(() => parseAddress(text)).toThrow("such as desk.example.com");
    }
    expect(() => parseAddress("http://desk.example.com")).toThrow("must start with https://");
  });

  test("explains a wrong address or password, and sends the password only to an admin panel", async () => {
    const posted: string[] = [];
    network.intercept = (request, response) => {
      if (request.method === "POST") {
        posted.push(request.url);
      }
      return response;
    };
    await launch();
    await press("Scan QR code");
    await fireEvent(screen.getByTestId("scanner"), "barcodeScanned", {
      data: "https://desk.example/phone?setup",
    });
    await press("Log in");
    await see("Couldn't reach desk.example. Check the address and your connection.");
    await submitLogin(email, deskbell.chat);
    await see(/isn't a Deskbell admin panel/);
    await submitLogin(email, deskbell.admin, "not the password");
    await see("Incorrect email or password.");
    expect(posted).toEqual([`${deskbell.admin}/api/v1/session`]);
  });

  test("asks for a two-factor code, and stays logged in after a restart", async () => {
    const agent = await deskbell.logIn(email);
    const { secret } = await agent<{ secret: string }>("POST", "me/totp", {});
    const { recovery_codes } = await agent<{ recovery_codes: [string] }>("POST", "me/totp/confirm", {
      code: totp(secret),
    });
    await launch();
    await submitLogin();
    await type("Authenticator or recovery code", ` ${recovery_codes[0]} `);
    await press("Log in");
    await see("Inbox");
    await restart();
    await press("Notifications");
    await see("Notifications are off");
  });

  test("an expired session keeps unsent work for its author alone", async () => {
    const customer = await chatWith("Erin");
    await setOnline(false);
    await reply("On my way");
    await type("Reply", "Half a thought");
    await (await deskbell.logIn(email))("DELETE", "me/sessions");
    await setOnline(true);
    await see(/Your login has expired/);
    expect(savedText()).not.toContain("sink drips");

    await submitLogin(await deskbell.addAgent("Kim"));
    await openChat("Erin");
    await expectDraft("");
    expect(screen.queryByText("On my way")).toBeNull();
    await press("Back to inbox");
    await press("Notifications");
    await press("Log out");

    await submitLogin();
    await eventually(customer.details, { preview: { body: "On my way", by: "Sam" } });
    await openChat("Erin");
    await expectDraft("Half a thought");
  });

  test("logging out confirms before it deletes unsent work", async () => {
    const customer = await chatWith("Lou");
    await setOnline(false);
    await press("Take a photo");
    await screen.findByLabelText("Remove photo");
    await reply("Never sent");
    await reply("Nor this");
    await press("Back to inbox");
    await press("Notifications");
    await press("Log out");
    await press("Delete and log out");
    await press("Log out anyway");
    await see("Scan QR code");
    await eventually(() => [notificationCenter.token, notificationCenter.scheduled.size], [null, 0]);
    expect(Object.keys(disk.entries).sort()).toEqual(["login:latest", "secure/cookies"]);
    await setOnline(true);
    await submitLogin();
    await openChat("Lou");
    await reply("Sent");
    await expectReplies(customer, "Sent");
  });

  test("warns before the session's lifetime ends", async () => {
    const session_expires_at = new Date(Date.now() + 3_600_000).toISOString();
    await logIn();
    await eventually(
      () =>
        Math.round(
          ((notificationCenter.scheduled.get("session-expiry")?.trigger.date ?? 0) - Date.now()) / 86_400_000,
        ),
      12,
    );
    network.intercept = async (request, response) =>
      request.url.endsWith("/me/push")
        ? Response.json({ ...(await response.json()), session_expires_at })
        : response;
    await restart();
    await press("Log in again");
    await see("Scan QR code");
  });
});
