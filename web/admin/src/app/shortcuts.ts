/**
 * Keys that are pressed outside of text fields. In an open chat they are the beginning of an answer. They are commands only
 * after Escape, j or k, until the next click, and never within a word.
 */
import { useEffect, useRef } from "react";
import { singleKeys } from "./single-keys.ts";

type Keys = Readonly<Record<string, () => void>>;

/** How long after `g` the letter of a place may come. */
const GO_MS = 1_500;
/** Letters that follow each other sooner are a word. */
const WORD_MS = 350;
/** These only move the cursor, so they need not wait to see whether a word begins. */
const AT_ONCE = "jkrn/?";
const MOVES = "jk";

const commands = new Set<{ current: Keys }>();
const places = new Set<{ current: Keys }>();
let isCommanding = false;
let last = { key: "", at: Number.NEGATIVE_INFINITY, isInWord: false };
let waiting: { key: string; timer: ReturnType<typeof setTimeout> } | null = null;
let answer: { chat: string; add: (text: string) => void } | null = null;
/** What is typed while the chat is still being read. */
let early = { chat: "", text: "" };

/** Letters are written small, and work with Caps Lock too. */
export const useShortcuts = (keys: Keys): void => useKeys(commands, keys);

/** `g` and then a letter lead to a place. */
export const useGoKeys = (keys: Keys): void => useKeys(places, keys);

/** Where letters go that are no commands. `add` puts them into the field, and the cursor too. */
export function useAnswerField(chat: string, add: (text: string) => void): void {
  const current = useRef(add);
  current.current = add;
  useEffect(() => {
    answer = { chat, add: (text) => current.current(text) };
    const typed = early.chat === chat ? early.text : "";
    early = { chat: "", text: "" };
    // On a touch screen the keyboard would cover what the customer wrote.
    if (typed || (!isCommanding && HAS_KEYBOARD.matches && !isBusy(document.activeElement)))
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
  if (!chat) return false;
  isCommanding = false;
  if (answer?.chat === chat) answer.add(text);
  else early = { chat, text: (early.chat === chat ? early.text : "") + text };
  return true;
}

/** Tells whether the key was used. */
function take({ key: typed, timeStamp: at }: KeyboardEvent): boolean {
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
  // A space presses the button that has the focus.
  if (key === " " && !early.text) return false;
  if ((!isCommanding || !singleKeys()) && write(typed)) return true;
  if (!singleKeys()) return false;
  const goes = before.key === "g" && !before.isInWord && at - before.at < GO_MS;
  const go = goes ? find(places, key) : undefined;
  const command = go ?? find(commands, key);
  if (!go && (last.isInWord || key === "g")) return false;
  if (!command) return write(typed);
  if (MOVES.includes(key)) isCommanding = true;
  if (go || AT_ONCE.includes(key)) command();
  else {
    const run = () => {
      waiting = null;
      find(commands, key)?.();
    };
    waiting = { key: typed, timer: setTimeout(run, WORD_MS) };
  }
  return true;
}

function stopWaiting(): void {
  clearTimeout(waiting?.timer);
  waiting = null;
}

/** Whether a key belongs to what has the focus. */
function isBusy(target: EventTarget | null): boolean {
  if (!(target instanceof Element)) return false;
  return target.closest("input, textarea, select, [role=menu], [role=dialog], [contenteditable]") !== null;
}

addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
  if (event.key === "Escape") {
    isCommanding ||= !(event.target as Element).closest?.("[role=menu], [role=dialog]");
    last = { ...last, at: Number.NEGATIVE_INFINITY };
    stopWaiting();
    if (!isBusy(event.target)) find(commands, "Escape")?.();
  } else if (event.key?.length === 1 && !isBusy(event.target) && take(event)) event.preventDefault();
});
addEventListener(
  "click",
  ({ isTrusted }) => {
    if (!isTrusted) return;
    isCommanding = false;
    stopWaiting();
  },
  true,
);
