/** The chat's own page: `/chat` shows the window at once, `/c/{token}` after a tap. */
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
  // The loader may be blocked, or be one of an earlier release that the browser has kept.
  if (!deskbell?.enter) return show(LOADER_WORDS[localeOf(root.lang)][1], []);
  for (const id of ["step", "call"]) document.getElementById(id)?.remove();
  deskbell.enter(key);
}

/** What this browser has of another chat goes: it may be somebody else's, and must not be sent into this one. */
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
  // The history keeps the chat's language for a reload.
  history.replaceState(opened?.locale, "", new URL("chat", base));
  if (opened?.locale) speak(opened.locale);
  enter(opened && keep(opened));
}

paint(root, dataset.colour ?? "");
speak(history.state || root.lang || navigator.language);

// Messengers take the punctuation after a link for a part of it.
const token = /^c\/([\w-]*)/.exec(location.pathname.slice(base.pathname.length))?.[1];
const byMail = /[?&]by=mail\b/.test(location.search);
const locale = localeOf(root.lang);
const words = { ...WORDS[locale], ...(byMail && MAIL_WORDS[locale]) };
if (token === undefined) enter();
else offerLink(new URL(`api/v1/links/${token}`, base), words, leaveLink);
