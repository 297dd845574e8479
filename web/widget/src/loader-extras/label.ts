/** The label beside the button: custom text, or who replied. Reply labels show even when the button is hidden. */
import tokens from "../../../tokens/tokens.css?inline";
import type { Launcher, Locale } from "../contract.ts";
import { addStyle } from "../style.ts";
import { hasListener } from "./events.ts";
import css from "./label.css?inline";

const REPLY_LABELS: Record<Locale, [named: string, unnamed: string]> = {
  en: ["% replied", "New reply"],
  es: ["% ha respondido", "Nueva respuesta"],
  fr: ["% a répondu", "Nouvelle réponse"],
  de: ["% hat geantwortet", "Neue Antwort"],
  pt: ["% respondeu", "Nova resposta"],
  ar: ["وصل رد من %", "رد جديد"],
};

interface Label extends HTMLElement {
  say(content: { own?: string; answerBy?: string | false }): void;
}

export function showLabel(launcher: Launcher, own: string): void {
  getOrCreateLabel(launcher).say({ own: own.trim() });
}

export function showReplyLabel(launcher: Launcher, answerBy: string | false): void {
  getOrCreateLabel(launcher).say({ answerBy });
}

function getOrCreateLabel(launcher: Launcher): Label {
  return launcher.frame.querySelector<Label>(".label") ?? createLabel(launcher);
}

function createLabel(launcher: Launcher): Label {
  const { host, frame, options } = launcher;
  const button = frame.querySelector("button") as HTMLElement;
  const label = frame.appendChild(document.createElement("span"));
  label.className = "label";
  const root = label.attachShadow({ mode: "open" });
  addStyle(root, tokens + css);
  let text: HTMLElement = root.appendChild(document.createElement("p"));
  label.onclick = () => launcher.open?.();

  const state = { own: "", answerBy: false as string | false };
  let wasOpened = false;
  const render = () => {
    const { own, answerBy } = state;
    const isReply = answerBy !== false;
    const content = isReply
      ? REPLY_LABELS[options.locale][answerBy ? 0 : 1].replace("%", () => answerBy)
      : own;

    const isButtonHidden = !!(button.hidden || button.style.display);
    const isOpen = button.getAttribute("aria-expanded") === "true";
    wasOpened ||= isOpen;
    // A page that listens for "unread" shows replies on its own button.
    const shouldShow = isReply
      ? !isOpen && !(isButtonHidden && hasListener(launcher, "unread"))
      : !isButtonHidden && !wasOpened;

    text = ensureTag(isButtonHidden ? "button" : "p", text);
    text.dir = "auto";
    if (text.textContent !== content) {
      text.textContent = content;
    }
    label.hidden = !shouldShow || !content;
    label.toggleAttribute("data-own", !isReply);
    label.toggleAttribute("data-alone", isButtonHidden);
    label.dataset.theme = host.dataset.theme ?? "auto";
  };

  const observer = new MutationObserver(render);
  for (const element of [host, button]) {
    observer.observe(element, { attributes: true });
  }

  return Object.assign(label, {
    say(content: Parameters<Label["say"]>[0]) {
      Object.assign(state, content);
      render();
    },
  });
}

/** Swaps the element's tag. The label becomes a button for keyboard users when the main button is hidden. */
function ensureTag(tag: string, element: HTMLElement): HTMLElement {
  if (element.localName === tag) {
    return element;
  }
  const replacement = document.createElement(tag);
  element.replaceWith(replacement);
  return replacement;
}
