/** The threads in `docs/owner-and-crew.md`. Each text from Deskbell is what the simulator received. */
import { test } from "@playwright/test";
import { Demo } from "./demo.ts";
import { drawThread } from "./drawing.ts";

test("a reply, and then a question about one", async ({ page }) => {
  const demo = await Demo.logIn(page.request);
  const phone = await demo.startShift();

  const danaWrites = await demo.startChat("Dana", "My kitchen sink won't drain. Can you come today?");
  await phone.waitForText("Dana");
  await phone.send("We can be there at 3");
  await drawThread(page, "texts-reply", phone.screen);

  phone.clearScreen();
  await danaWrites("Is 4 possible?");
  await phone.waitForText("Is 4 possible?");
  await demo.startChat("Ben", "Do you install water heaters?");
  await phone.waitForText("Ben");
  await phone.send("Yes we do");
  await phone.waitForText("who gets");
  await phone.send("Ben");
  await phone.send("Dana: See you at 4");
  await phone.waitForText("sent to Dana");
  await drawThread(page, "texts-question", phone.screen);
});

test("claiming an emergency", async ({ page }) => {
  const demo = await Demo.logIn(page.request);
  const phone = await demo.startShift();

  await demo.startChat("Omar", "A pipe burst in the basement");
  await phone.waitForText("Omar");
  await phone.send("1");
  await phone.waitForText("you claimed");
  await drawThread(page, "texts-urgent", phone.screen);
});

test("passing an emergency", async ({ page }) => {
  const demo = await Demo.logIn(page.request);
  const phone = await demo.startShift();

  await demo.startChat("Kim", "Our water heater burst");
  await phone.waitForText("Kim");
  await phone.send("Can't take this one, sorry");
  await phone.waitForText("sent to Kim");
  await phone.send("PASS");
  await phone.waitForText("alerting everyone else");
  await drawThread(page, "texts-pass", phone.screen);
});

test("a false alarm", async ({ page }) => {
  const demo = await Demo.logIn(page.request);
  const phone = await demo.startShift();

  await demo.startChat("Ada", "Urgent offer for your website");
  await phone.waitForText("Ada");
  await phone.send("0");
  await phone.waitForText("Ada not urgent");
  await phone.send("Ada not urgent");
  await phone.waitForText("marked not urgent");
  await drawThread(page, "texts-false-alarm", phone.screen);
});
