/**
 * Handles keys pressed outside text fields. In an open chat, they start a reply. They act as shortcuts only after
 * Escape, j, or k, until the next click, and never in the middle of a word.
 */
import { useEffect, useRef } from "react";
import { singleKeys } from "./single-keys.ts";

type Keys = Readonly<Record<string, () => void>>;

/** How long to wait for the second key after `g`. */
const GO_MS = 1_500;
/** Keys pressed within this interval count as typing a word. */
const WORD_MS = 350;
/** These keys only move focus, so they run without waiting to rule out typing. */
const AT_ONCE = "jkrn/?";
const MOVES = "jk";

const commands = new Set<{ current: Keys }>();
const places = new Set<{ current: Keys }>();
/**
 * `writing`: keys were just sent to the reply field. `unchosen`: the chat opened automatically and ignores keys until a
 * click or Escape.
 */
let mode: "ready" | "writing" | "commanding" | "unchosen" = "ready";
let last = { key: "", at: Number.NEGATIVE_INFINITY, isInWord: false };
let waiting: { key: string; timer: ReturnType<typeof setTimeout> } | null = null;
let answer: { chat: string; add: (text: string) => void } | null = null;
/** Text typed while the chat is loading. */
let early = { chat: "", text: "" };

/** Bind letters in lowercase. They also work with Caps Lock on. */
export const useShortcuts = (keys: Keys): void => useKeys(commands, keys);

/** Registers shortcuts that are pressed after `g`. */
export const useGoKeys = (keys: Keys): void => useKeys(places, keys);

/** Call when the next chat opens automatically, because keystrokes may still be meant for the previous customer. */
export function holdTyping(): void {
  mode = "unchosen";
}

export const isTypingHeld = () => mode === "unchosen";

/** Registers the field that receives non-shortcut keys. `add` inserts the text and focuses the field. */
export function useAnswerField(chat: string, add: (text: string) => void): void {
  const current = useRef(add);
  current.current = add;
  useEffect(() => {
    answer = { chat, add: (text) => current.current(text) };
    const typed = early.chat === chat ? early.text : "";
    early = { chat: "", text: "" };
    // Don't autofocus on touch screens, where the keyboard would cover the messages.
    if (
      typed ||
      ((mode === "ready" || mode === "writing") && HAS_KEYBOARD.matches && !isBusy(document.activeElement))
    )
      answer.add(typed);
    return () => {
      answer = null;
    };
  }, [chat]);
}

export const HAS_KEYBOARD = matchMedia("(hover: hover) and (pointer: fine)");

function useKeys(all: typeof commands, keys: Keys): void {
  const own = useRef(keys);
  own.current = keys;
  useEffect(() => {
    all.add(own);
    return () => void all.delete(own);
  }, [all]);
}

function find(all: typeof commands, key: string): (() => void) | undefined {
  return [...all].map(({ current }) => current[key]).find(Boolean);
}

const openChat = () => /^\/inbox\/([^/]+)/.exec(location.pathname)?.[1];

function write(text: string): boolean {
  const chat = openChat();
  if (!chat || mode === "unchosen") return false;
  mode = "writing";
  if (answer?.chat === chat) answer.add(text);
  else early = { chat, text: (early.chat === chat ? early.text : "") + text };
  return true;
}

/** Returns whether the key was handled. */
function take({ key: typed, timeStamp: at, target }: KeyboardEvent): boolean {
  if (isTypingHeld() && openChat()) return false;
  const key = typed.toLowerCase();
  const before = last;
  const isSoon = at - before.at < WORD_MS;
  const isMoving = MOVES.includes(key) && MOVES.includes(before.key) && !before.isInWord;
  last = { key, at, isInWord: isSoon && !isMoving };
  if (waiting) {
    const first = waiting.key;
    stopWaiting();
    return write(first + typed);
  }
  // Space activates the focused button.
  const isOnButton = target instanceof Element && target.closest("button, summary");
  if (key === " " && mode !== "writing" && (isOnButton || mode === "commanding")) return false;
  if ((mode !== "commanding" || !singleKeys()) && write(typed)) return true;
  if (!singleKeys()) return false;
  const goes = before.key === "g" && !before.isInWord && at - before.at < GO_MS;
  const go = goes ? find(places, key) : undefined;
  const command = go ?? find(commands, key);
  if (!go && (last.isInWord || key === "g")) return false;
  if (!command) return write(typed);
  if (MOVES.includes(key)) mode = "commanding";
  const run = () => {
    waiting = null;
    // Look up the command again, because the chat may have changed.
    (go ?? find(commands, key))?.();
  };
  if (go || AT_ONCE.includes(key)) run();
  else waiting = { key: typed, timer: setTimeout(run, WORD_MS) };
  return true;
}

function stopWaiting(): void {
  clearTimeout(waiting?.timer);
  waiting = null;
}

/** Whether the focused element handles its own keyboard input. */
function isBusy(target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false;
  return (
    target.closest("input, textarea, select, dialog, [role=menu], [role=dialog], [contenteditable]") !== null
  );
}

const isPlain = (event: KeyboardEvent) =>
  !(event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented);
const openMenu = () => document.querySelector<HTMLElement>("[aria-haspopup=menu][aria-expanded=true]");

// Redirect typing from an open menu, where letters would select an item and Space would activate it.
addEventListener(
  "keydown",
  (event) => {
    if (!isPlain(event) || !openChat() || event.key?.length !== 1) return;
    const menu = openMenu();
    if (!menu) return;
    event.stopPropagation();
    event.preventDefault();
    menu.click();
    write(event.key);
  },
  true,
);
addEventListener("keydown", (event) => {
  if (!isPlain(event)) return;
  if (event.key === "Escape") {
    stopWaiting();
    last = { ...last, at: Number.NEGATIVE_INFINITY };
    if (event.target instanceof Element && event.target.closest("dialog, [role=menu], [role=dialog]")) return;
    // Close the menu here, because its chunk may still be loading.
    const menu = openMenu();
    if (menu) return menu.click();
    const wasHeld = isTypingHeld();
    mode = "commanding";
    if (!wasHeld && !isBusy(event.target)) find(commands, "Escape")?.();
  } else if (event.key === "Tab" && mode === "writing") mode = "ready";
  else if (event.key?.length === 1 && !isBusy(event.target) && take(event)) event.preventDefault();
});
addEventListener(
  "click",
  ({ isTrusted }) => {
    if (!isTrusted) return;
    mode = "ready";
    stopWaiting();
  },
  true,
);
