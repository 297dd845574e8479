/** Checks what can be checked about the native builds without compiling them. Too slow for `make test-mobile`. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { type TestContext, test } from "node:test";
import { type ExpoPush, startDeskbell } from "./deskbell.ts";

const HERMES_MAGIC = "c61fbc03c103191f";

const expo = (...args: string[]) =>
  execFileSync("npx", ["expo", ...args], { stdio: ["ignore", "ignore", "inherit"] });
const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name).sort();

function temporaryFolder(context: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "deskbell-mobile-"));
  context.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("both platforms compile to Hermes bytecode, from this app's packages and without fakes", (context) => {
  expo(
    "export",
    "--platform",
    "ios",
    "--platform",
    "android",
    "--source-maps",
    "--output-dir",
    "dist/native",
  );
  context.after(() => rmSync("dist/native", { recursive: true }));
  const { fileMetadata } = JSON.parse(readFileSync("dist/native/metadata.json", "utf8"));
  for (const platform of ["ios", "android"]) {
    const bundle = join("dist/native", fileMetadata[platform].bundle);
    assert.equal(readFileSync(bundle).toString("hex", 0, 8), HERMES_MAGIC);
    const sources: string[] = JSON.parse(readFileSync(`${bundle}.map`, "utf8")).sources;
    assert.ok(sources.some((path) => path.endsWith("core/src/live/engine.ts")));
    assert.deepEqual(
      sources.filter((path) => /web\/node_modules|test\/fakes/.test(path)),
      [],
    );
  }
});

test("the generated projects ask only for the permissions that the app uses", (context) => {
  const folder = temporaryFolder(context);
  for (const path of ["app.json", "package.json", "assets"]) {
    cpSync(path, join(folder, path), { recursive: true });
  }
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  expo("prebuild", folder, "--no-install");
  const read = (path: string) => readFileSync(join(folder, path), "utf8");

  const manifest = read("android/app/src/main/AndroidManifest.xml");
  assert.deepEqual(
    matches(
      manifest,
      /<uses-permission android:name="android.permission.(\w+)"(?![^>]*tools:node="remove")/g,
    ),
    [
      "CAMERA",
      "INTERNET",
      "MODIFY_AUDIO_SETTINGS",
      "READ_EXTERNAL_STORAGE",
      "RECORD_AUDIO",
      "VIBRATE",
      "WRITE_EXTERNAL_STORAGE",
    ],
  );
  assert.match(manifest, /android:allowBackup="false"/);
  assert.match(read("android/app/src/main/res/raw/urgent.wav"), /^RIFF/);

  const info = read("ios/Deskbell/Info.plist");
  assert.deepEqual(matches(info, /<key>NS(\w+)UsageDescription/g), ["Camera", "Microphone", "PhotoLibrary"]);
  assert.doesNotMatch(info, /Allow \$\(PRODUCT_NAME\)/, "each prompt says what the permission is for");
  assert.doesNotMatch(info, /UIBackgroundModes/);
  assert.deepEqual(matches(read("ios/Deskbell/Deskbell.entitlements"), /<key>(.+)<\/key>/g), [
    "aps-environment",
    "com.apple.developer.usernotifications.time-sensitive",
  ]);
  assert.match(read("ios/Deskbell.xcodeproj/project.pbxproj"), /urgent\.wav in Resources/);
});

test("Expo's SDK sends the same request as Deskbell, and understands the simulator", async (context) => {
  const deskbell = await startDeskbell();
  context.after(deskbell.stop);
  process.env.EXPO_BASE_URL = deskbell.twilio;
  const { Expo } = await import("expo-server-sdk");
  const sdk = new Expo({ accessToken: "e2e-expo-token" });

  const agent = await deskbell.logIn(await deskbell.addAgent("Sam"));
  for (const platform of ["ios", "android"] as const) {
    const { token: to, pushes } = await deskbell.addPhone();
    await agent("PUT", "me/push/native-device", { token: to, platform, previews: false });
    const { id } = await deskbell.startChat("Ada", "Emergency! A pipe burst");
    const [ours] = await context.waitFor(
      async () => {
        const sent = await pushes();
        assert.equal(sent.length, 1);
        return sent as [ExpoPush];
      },
      { timeout: 30_000 },
    );
    const { data } = ours.messages[0];
    // Written out, so that the SDK's types check each field.
    const [ticket] = await sdk.sendPushNotificationsAsync([
      platform === "ios"
        ? {
            to,
            data,
            title: "URGENT chat",
            body: "Tap for details.",
            priority: "high",
            ttl: 900,
            collapseId: `chat-${id}`,
            sound: "urgent.wav",
            interruptionLevel: "time-sensitive",
            badge: 1,
          }
        : {
            to,
            data,
            title: "URGENT chat",
            body: "Tap for details.",
            priority: "high",
            ttl: 900,
            tag: `chat-${id}`,
            channelId: "urgent",
          },
    ]);
    assert.deepEqual((await pushes())[1], ours);
    assert.equal(ticket?.status, "ok");
    assert.deepEqual(await sdk.getPushNotificationReceiptsAsync([ticket.id, "unknown"]), {
      [ticket.id]: { status: "ok" },
    });
  }

  const send = async (behavior: object) =>
    sdk.sendPushNotificationsAsync([{ to: (await deskbell.addPhone(behavior)).token }]);
  const [gone] = await send({ ticket_error: "DeviceNotRegistered" });
  assert.equal(gone?.status === "error" && gone.details?.error, "DeviceNotRegistered");
  await assert.rejects(send({ status: 401 }), { code: "UNAUTHORIZED", statusCode: 401 });
});
