/** The standalone chat page. `/chat` opens the widget immediately, and `/c/{token}` after a tap. */
import type { LinkOpened } from "@deskbell/api-client";
import type { ConversationKey, PageApi } from "../contract.ts";
import { applyAccent } from "../loader/color.ts";
import { STRINGS as LOADER_STRINGS, resolveLocale } from "../loader/strings.ts";
import { createBrowserStorage } from "../ports/storage.ts";
import { showLinkLanding } from "./link-landing.ts";
import { showScreen } from "./prompt-screen.ts";
import { EMAIL_STRINGS, STRINGS } from "./strings.ts";

const { src, dataset } = document.currentScript as HTMLScriptElement;
const base = new URL("..", src);
const root = document.documentElement;
const { deskbell } = window as { deskbell?: PageApi };

function setLocale(tag: string): void {
  const locale = resolveLocale(tag);
  root.lang = locale;
  root.dir = locale === "ar" ? "rtl" : "ltr";
  deskbell?.update({ locale });
}

/** Saved in the tab's history, so that it survives a reload. */
type LinkVisit = Pick<LinkOpened, "locale">;

function enter(key?: ConversationKey): void {
  // The loader may be blocked, or cached from an older release.
  if (!deskbell?.enter) {
    return showScreen(LOADER_STRINGS[resolveLocale(root.lang)][1], []);
  }
  for (const id of ["step", "call"]) {
    document.getElementById(id)?.remove();
  }
  deskbell.enter(key);
}

/** Clears any other chat's data, which may be someone else's and must not be sent to this conversation. */
function saveConversation(opened: LinkOpened): ConversationKey {
  const key = { conversationId: opened.conversation_id, token: opened.visitor_token };
  const storage = createBrowserStorage(() => undefined);
  const { identity } = storage.load();

  // An old link leads to the chat that the customer has since started from it.
  if (identity?.conversationId && identity.replaces === key.conversationId) {
    return { conversationId: identity.conversationId, token: identity.token };
  }

  const existing = identity?.conversationId === key.conversationId ? identity : null;
  if (!existing) {
    storage.clear();
  }
  storage.saveIdentity({ visitor: {}, asked: true, ...existing, ...key });
  return key;
}

/** Phones reload background tabs, and that doesn't end a visit that started from a link. */
function resumeLinkVisit(): ConversationKey | undefined {
  const { identity } = createBrowserStorage(() => undefined).load();
  return identity?.conversationId
    ? { conversationId: identity.conversationId, token: identity.token }
    : undefined;
}

function openChat(opened?: LinkOpened): void {
  const visit: LinkVisit | undefined = opened && { locale: opened.locale };
  history.replaceState(visit, "", new URL("chat", base));
  if (opened?.locale) {
    setLocale(opened.locale);
  }
  enter(opened && saveConversation(opened));
}

applyAccent(root, dataset.colour ?? "");
const linkVisit: LinkVisit | null = history.state;
setLocale(linkVisit?.locale || root.lang || navigator.language);

// Messaging apps can include trailing punctuation in a link.
const token = /^c\/([\w-]*)/.exec(location.pathname.slice(base.pathname.length))?.[1];
const byEmail = /[?&]by=mail\b/.test(location.search);
const locale = resolveLocale(root.lang);
const strings = { ...STRINGS[locale], ...(byEmail && EMAIL_STRINGS[locale]) };
if (token === undefined) {
  enter(linkVisit ? resumeLinkVisit() : undefined);
} else {
  showLinkLanding(new URL(`api/v1/links/${token}`, base), strings, openChat);
}
