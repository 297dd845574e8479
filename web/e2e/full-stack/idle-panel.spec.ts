/** What an open admin panel downloads while nothing happens, against real servers. */
import { expect, test } from "./harness.ts";
import { logIn, startChat } from "./helpers.ts";

test("unchanged chat list is a 304, and a chat still appears if its hint is lost", async ({
  page,
  browser,
  freshHarness: harness,
}) => {
  await page.routeWebSocket(/\/live$/, (socket) => {
    socket.connectToServer().onMessage((frame) => {
      if (String(frame).includes('"type":"welcome"')) {
        socket.send(frame);
      }
    });
  });
  await logIn(page, harness);
  await page.waitForResponse((list) => list.url().includes("/conversations?") && list.status() === 304);

  const [customer] = await startChat(browser, harness, "No hot water");
  await expect(page.getByRole("link", { name: "No hot water" })).toBeVisible();
  await customer.close();
});
