/** The standalone chat page. `/chat` opens the widget immediately, and `/c/{token}` after a tap. */
import type { LinkOpened } from "@deskbell/api-client";
import type { Key, PageApi } from "../contract.ts";
import { paint } from "../loader/colour.ts";
import { WORDS as LOADER_WORDS, localeOf } from "../loader/words.ts";
import { browserMemory } from "../ports/memory.ts";
import { offerLink } from "./link.ts";
import { show } from "./screen.ts";
import { MAIL_WORDS, WORDS } from "./words.ts";

const { src, dataset } = document.currentScript as HTMLScriptElement;
const base = new URL("..", src);
const root = document.documentElement;
const { deskbell } = window as { deskbell?: PageApi };

function speak(tag: string): void {
  const locale = localeOf(tag);
  root.lang = locale;
  root.dir = locale === "ar" ? "rtl" : "ltr";
  deskbell?.update({ locale });
}

function enter(key?: Key): void {
  // The loader may be blocked, or cached from an older release.
  if (!deskbell?.enter) return show(LOADER_WORDS[localeOf(root.lang)][1], []);
  for (const id of ["step", "call"]) document.getElementById(id)?.remove();
  deskbell.enter(key);
}

/** Clears any other chat's data, which may be someone else's and must not be sent to this conversation. */
function keep(opened: LinkOpened): Key {
  const key = { conversationId: opened.conversation_id, token: opened.visitor_token };
  const memory = browserMemory(() => undefined);
  const { identity } = memory.load();
  const same = identity?.conversationId === key.conversationId ? identity : null;
  if (!same) memory.clear();
  memory.saveIdentity({ visitor: {}, asked: true, ...same, ...key });
  return key;
}

function leaveLink(opened?: LinkOpened): void {
  // Save the locale in history state so it survives a reload.
  history.replaceState(opened?.locale, "", new URL("chat", base));
  if (opened?.locale) speak(opened.locale);
  enter(opened && keep(opened));
}

paint(root, dataset.colour ?? "");
speak(history.state || root.lang || navigator.language);

// Messaging apps can include trailing punctuation in a link.
const token = /^c\/([\w-]*)/.exec(location.pathname.slice(base.pathname.length))?.[1];
const byMail = /[?&]by=mail\b/.test(location.search);
const locale = localeOf(root.lang);
const words = { ...WORDS[locale], ...(byMail && MAIL_WORDS[locale]) };
if (token === undefined) enter();
else offerLink(new URL(`api/v1/links/${token}`, base), words, leaveLink);
