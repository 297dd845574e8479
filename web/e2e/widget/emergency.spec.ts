/** A customer who smells gas sees the advice, the number to call, and one next step. */
import type { Page } from "@playwright/test";
import { expectAccessible } from "../accessibility.ts";
import type { FakeServer } from "../fake/server.ts";
import { pageWithWidget } from "../host-pages.ts";
import { expect, test, type Visitor } from "../widget-fixtures.ts";

const PHONE = { text: "(415) 555-0100", uri: "tel:+14155550100" };
/** The default advice. German is the longest. */
const ADVICE = {
  en: "If you smell gas, see fire or smoke, or hear a carbon monoxide alarm, get everyone outside now. Don't use switches or flames. Call 911 from outside. Don't wait for our reply.",
  de: "Verlassen Sie bei Gasgeruch, Feuer, Rauch oder Kohlenmonoxid-Alarm sofort mit allen Anwesenden das Gebäude. Benutzen Sie keine Schalter und kein offenes Feuer. Wählen Sie draußen 911. Warten Sie nicht auf unsere Antwort.",
  ar: "إذا شممت رائحة غاز أو رأيت نارًا أو دخانًا أو سمعت إنذار أول أكسيد الكربون، فأخرج الجميع فورًا. لا تستخدم مفاتيح الكهرباء أو اللهب. اتصل على 911 من الخارج. لا تنتظر ردنا.",
};
const SMALL_PHONE = { width: 360, height: 640 };
const WHOLLY = { ratio: 1 };

async function reportGas(page: Page, server: FakeServer, visitor: Visitor, locale: keyof typeof ADVICE) {
  Object.assign(server.chat.info, {
    contact_first: false,
    emergency_phone: PHONE,
    answers_by: ["text"],
    sms_consent_required: true,
    sms_opt_in_only: true,
    text_terms: { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` },
  });
  server.chat.setStatus({ alerted: true, agent: null });
  server.chat.contact.offer_no_danger = true;

  server.addPage("/shop", pageWithWidget(server).replace('lang="en"', `lang="${locale}"`));
  await page.goto(`${server.url}/shop`);
  await visitor.open();
  await visitor.sendFirstMessage("I smell gas");
  await expect(visitor.contactForm).toBeVisible();

  server.chat.addAutoReply(ADVICE[locale]);
  server.chat.addAutoReply(`We're notifying our team now. If it can't wait, call ${PHONE.text}.`);
  server.chat.setStatus({ safety_seq: 2 });
  await expect(page.locator(".advice")).toBeVisible();
}

test.use({ viewport: SMALL_PHONE, contextOptions: { reducedMotion: "reduce" } });

for (const locale of ["en", "de", "ar"] as const) {
  test(`advice, number, and whole form fit on a small phone in ${locale}`, async ({
    page,
    server,
    visitor,
  }) => {
    await reportGas(page, server, visitor, locale);
    const call = page.locator(`.banner a[href="${PHONE.uri}"]`);
    const callOff = page.locator(".call-off button");
    const save = visitor.contactForm.locator("button.primary");

    for (const part of [page.locator(".advice"), call, visitor.contactForm.locator("h3"), save]) {
      await expect(part).toBeInViewport(WHOLLY);
    }
    await expect(page.locator("[name=urgent]")).toBeHidden();
    await expect(page.locator(".notices")).toBeEmpty();
    await expect(callOff, "one step at a time").toBeHidden();
    await expectAccessible(page);

    const aboveKeyboard = { width: 360, height: 360 };
    await visitor.contactForm.locator("#phone").focus();
    await page.setViewportSize(aboveKeyboard);
    for (const part of [call, visitor.contactForm.locator("#phone"), save]) {
      await expect(part).toBeInViewport(WHOLLY);
    }

    await page.locator("#consent").check();
    await visitor.submitPhone();
    await expect(visitor.composer).toBeFocused();
    await page.setViewportSize(SMALL_PHONE);
    await expect(callOff).toBeInViewport(WHOLLY);
  });
}

test("a claim is announced over the form, and a reply ends the emergency screen", async ({
  page,
  server,
  visitor,
}) => {
  await reportGas(page, server, visitor, "en");

  server.chat.setStatus({ claimed: true });
  await expect(page.getByText("Someone on our team is on it.")).toBeInViewport(WHOLLY);
  await expect(page.locator("[name=urgent]")).toBeVisible();

  server.chat.addAgentReply("On my way");
  await expect(page.locator(".banner")).toBeHidden();
});

test("a double tap can't call off an emergency, or raise it again", async ({ page, server, visitor }) => {
  await reportGas(page, server, visitor, "en");
  server.chat.contact.offer_urgent_in_s = 0;
  await expect(page.locator(".call-off button")).toBeEnabled();
  // Taps each of these buttons the moment that it appears.
  await visitor.panel.evaluate((panel) => {
    const seen = new Set<Element>();
    const tapNewButtons = () => {
      for (const button of panel.querySelectorAll<HTMLElement>(".offer button")) {
        if (button.checkVisibility() && !seen.has(button)) {
          seen.add(button);
          button.click();
        }
      }
    };
    new MutationObserver(tapNewButtons).observe(panel, { childList: true, subtree: true });
  });

  await page.locator("#consent").check();
  await visitor.submitPhone();
  await expect(page.locator(".call-off button")).toBeEnabled();
  expect(server.chat.log).toHaveLength(3);

  await page.locator(".call-off button").dblclick();
  server.chat.setStatus({ alerted: false });
  await expect(page.getByRole("button", { name: "This is an emergency" })).toBeEnabled();
  expect(server.chat.log.slice(3).map(({ body }) => body)).toEqual(["There's no danger"]);
});
