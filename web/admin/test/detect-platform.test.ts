import { expect, test } from "vitest";
import { detectPlatform } from "../src/features/push-notifications/platform.ts";

const MAC = "(Macintosh; Intel Mac OS X 10_15_7) Version/17.1 Safari/605.1.15";

test.each([
  [MAC, 0, false, "computer"],
  [MAC, 5, false, "iphone"],
  ["(iPhone; CPU iPhone OS 16_4 like Mac OS X) Version/16.4 Safari/604.1", 5, false, "iphone"],
  ["(iPhone; CPU iPhone OS 16_3_1 like Mac OS X) Version/16.3 Safari/604.1", 5, true, "iphone-too-old"],
  ["(iPhone; CPU iPhone OS 18_0 like Mac OS X) Mobile/15E148", 5, false, "iphone-in-app"],
  ["(iPhone; CPU iPhone OS 18_0 like Mac OS X) Mobile/15E148", 5, true, "iphone"],
  ["(Android 14; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0", 5, false, "android"],
  ["(Linux; Android 14; K; wv) Version/4.0 Chrome/140.0 Safari/537.36", 5, false, "android-in-app"],
])("detects %s (%i touch points, installed: %s) as %s", (userAgent, maxTouchPoints, isInstalled, platform) =>
  expect(detectPlatform({ userAgent, maxTouchPoints }, isInstalled)).toBe(platform),
);
