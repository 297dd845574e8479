/** The label beside the button: custom text, or who replied. Reply labels show even when the button is hidden. */
import tokens from "../../../tokens/tokens.css?inline";
import type { Launcher, Locale } from "../contract.ts";
import { addStyle } from "../style.ts";
import { isHeard } from "./events.ts";
import css from "./label.css?inline";

const ANSWERED: Record<Locale, [named: string, unnamed: string]> = {
  en: ["% replied", "New reply"],
  es: ["% ha respondido", "Nueva respuesta"],
  fr: ["% a répondu", "Nouvelle réponse"],
  de: ["% hat geantwortet", "Neue Antwort"],
  pt: ["% respondeu", "Nova resposta"],
  ar: ["وصل رد من %", "رد جديد"],
};

interface Label extends HTMLElement {
  say(words: { own?: string; answerBy?: string | false }): void;
}

export function showLabel(launcher: Launcher, own: string): void {
  labelOf(launcher).say({ own: own.trim() });
}

export function showAnswer(launcher: Launcher, answerBy: string | false): void {
  labelOf(launcher).say({ answerBy });
}

function labelOf(launcher: Launcher): Label {
  return launcher.frame.querySelector<Label>(".label") ?? drawLabel(launcher);
}

function drawLabel(launcher: Launcher): Label {
  const { host, frame, options } = launcher;
  const button = frame.querySelector("button") as HTMLElement;
  const label = frame.appendChild(document.createElement("span"));
  label.className = "label";
  const root = label.attachShadow({ mode: "open" });
  addStyle(root, tokens + css);
  let text: HTMLElement = root.appendChild(document.createElement("p"));
  label.onclick = () => launcher.open?.();

  const said = { own: "", answerBy: false as string | false };
  let wasOpened = false;
  const show = () => {
    const { own, answerBy } = said;
    const isAnswer = answerBy !== false;
    const words = isAnswer ? ANSWERED[options.locale][answerBy ? 0 : 1].replace("%", () => answerBy) : own;
    const isAlone = !!(button.hidden || button.style.display);
    const isOpen = button.getAttribute("aria-expanded") === "true";
    wasOpened ||= isOpen;
    // A page that listens for "unread" shows replies on its own button.
    const isDue = isAnswer ? !isOpen && !(isAlone && isHeard(launcher, "unread")) : !isAlone && !wasOpened;
    text = as(isAlone ? "button" : "p", text);
    text.dir = "auto";
    if (text.textContent !== words) text.textContent = words;
    label.hidden = !isDue || !words;
    label.toggleAttribute("data-own", !isAnswer);
    label.toggleAttribute("data-alone", isAlone);
    label.dataset.theme = host.dataset.theme ?? "auto";
  };
  const observer = new MutationObserver(show);
  for (const element of [host, button]) observer.observe(element, { attributes: true });
  return Object.assign(label, {
    say(words: Parameters<Label["say"]>[0]) {
      Object.assign(said, words);
      show();
    },
  });
}

/** Swaps the element's tag. The label becomes a button for keyboard users when the main button is hidden. */
function as(tag: string, element: HTMLElement): HTMLElement {
  if (element.localName === tag) return element;
  const other = document.createElement(tag);
  element.replaceWith(other);
  return other;
}
