/**
 * Handles keys pressed outside text fields. In an open chat, they start a reply. They act as shortcuts only after
 * Escape, j, or k, until the next click, and never in the middle of a word.
 */
import { useEffect, useRef } from "react";
import { areShortcutsEnabled } from "./shortcut-preference.ts";

type KeyBindings = Readonly<Record<string, () => void>>;

/** How long to wait for the second key after `g`. */
const SEQUENCE_TIMEOUT_MS = 1_500;
/** Keys pressed within this interval count as typing a word. */
const TYPING_GAP_MS = 350;
/** These keys only move focus, so they run without waiting to rule out typing. */
const IMMEDIATE_KEYS = "jkrn/?";
const MOVE_KEYS = "jk";

const commands = new Set<{ current: KeyBindings }>();
const destinations = new Set<{ current: KeyBindings }>();
/**
 * `writing`: keys were just sent to the reply field. `unchosen`: the chat opened automatically and ignores keys until a
 * click or Escape.
 */
let mode: "ready" | "writing" | "commanding" | "unchosen" = "ready";
let last = { key: "", at: Number.NEGATIVE_INFINITY, isInWord: false };
let pending: { key: string; timer: ReturnType<typeof setTimeout> } | null = null;
let replyField: { chat: string; add: (text: string) => void } | null = null;
/** Text typed while the chat is loading. */
let buffered = { chat: "", text: "" };

/** Bind letters in lowercase. They also work with Caps Lock on. */
export const useShortcuts = (keys: KeyBindings): void => useKeyBindings(commands, keys);

/** Registers shortcuts that are pressed after `g`. */
export const useNavigationShortcuts = (keys: KeyBindings): void => useKeyBindings(destinations, keys);

/** Call when the next chat opens automatically, because keystrokes may still be meant for the previous customer. */
export function suspendTyping(): void {
  mode = "unchosen";
}

export const isTypingSuspended = () => mode === "unchosen";

/** Registers the field that receives non-shortcut keys. `add` inserts the text and focuses the field. */
export function useReplyField(chat: string, add: (text: string) => void): void {
  const current = useRef(add);
  current.current = add;

  useEffect(() => {
    replyField = { chat, add: (text) => current.current(text) };
    const typed = buffered.chat === chat ? buffered.text : "";
    buffered = { chat: "", text: "" };

    // Don't autofocus on touch screens, where the keyboard would cover the messages.
    const canAutofocus = (mode === "ready" || mode === "writing") && HAS_KEYBOARD.matches;
    if (typed || (canAutofocus && !capturesKeys(document.activeElement))) {
      replyField.add(typed);
    }

    return () => {
      replyField = null;
    };
  }, [chat]);
}

export const HAS_KEYBOARD = matchMedia("(hover: hover) and (pointer: fine)");

function useKeyBindings(registry: typeof commands, keys: KeyBindings): void {
  const bindings = useRef(keys);
  bindings.current = keys;
  useEffect(() => {
    registry.add(bindings);
    return () => void registry.delete(bindings);
  }, [registry]);
}

function findBinding(registry: typeof commands, key: string): (() => void) | undefined {
  return [...registry].map(({ current }) => current[key]).find(Boolean);
}

const currentChatId = () => /^\/inbox\/([^/]+)/.exec(location.pathname)?.[1];

function typeIntoReply(text: string): boolean {
  const chat = currentChatId();
  if (!chat || mode === "unchosen") {
    return false;
  }
  mode = "writing";
  if (replyField?.chat === chat) {
    replyField.add(text);
  } else {
    buffered = { chat, text: (buffered.chat === chat ? buffered.text : "") + text };
  }
  return true;
}

/** Returns whether the key was handled. */
function handleKey({ key: typed, timeStamp: at, target }: KeyboardEvent): boolean {
  if (isTypingSuspended() && currentChatId()) {
    return false;
  }

  const key = typed.toLowerCase();
  const previous = last;
  const isRapid = at - previous.at < TYPING_GAP_MS;
  const isMoving = MOVE_KEYS.includes(key) && MOVE_KEYS.includes(previous.key) && !previous.isInWord;
  last = { key, at, isInWord: isRapid && !isMoving };

  if (pending) {
    const first = pending.key;
    cancelPending();
    return typeIntoReply(first + typed);
  }

  // Space activates the focused button.
  const isOnButton = target instanceof Element && target.closest("button, summary");
  if (key === " " && mode !== "writing" && (isOnButton || mode === "commanding")) {
    return false;
  }
  if ((mode !== "commanding" || !areShortcutsEnabled()) && typeIntoReply(typed)) {
    return true;
  }
  if (!areShortcutsEnabled()) {
    return false;
  }

  const isSequence = previous.key === "g" && !previous.isInWord && at - previous.at < SEQUENCE_TIMEOUT_MS;
  const navigate = isSequence ? findBinding(destinations, key) : undefined;
  const command = navigate ?? findBinding(commands, key);
  if (!navigate && (last.isInWord || key === "g")) {
    return false;
  }
  if (!command) {
    return typeIntoReply(typed);
  }

  if (MOVE_KEYS.includes(key)) {
    mode = "commanding";
  }

  const run = () => {
    pending = null;
    // Look up the command again, because the chat may have changed.
    (navigate ?? findBinding(commands, key))?.();
  };
  if (navigate || IMMEDIATE_KEYS.includes(key)) {
    run();
  } else {
    pending = { key: typed, timer: setTimeout(run, TYPING_GAP_MS) };
  }
  return true;
}

function cancelPending(): void {
  clearTimeout(pending?.timer);
  pending = null;
}

/** Whether the focused element handles its own keyboard input. */
function capturesKeys(target: EventTarget | null): boolean {
  if (!(target instanceof Element)) {
    return false;
  }
  return (
    target.closest("input, textarea, select, dialog, [role=menu], [role=dialog], [contenteditable]") !== null
  );
}

const isUnmodified = (event: KeyboardEvent) =>
  !(event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented);
const findOpenMenu = () => document.querySelector<HTMLElement>("[aria-haspopup=menu][aria-expanded=true]");

// Redirect typing from an open menu, where letters would select an item and Space would activate it.
addEventListener(
  "keydown",
  (event) => {
    if (!isUnmodified(event) || !currentChatId() || event.key?.length !== 1) {
      return;
    }
    const menu = findOpenMenu();
    if (!menu) {
      return;
    }
    event.stopPropagation();
    event.preventDefault();
    menu.click();
    typeIntoReply(event.key);
  },
  true,
);
addEventListener("keydown", (event) => {
  if (!isUnmodified(event)) {
    return;
  }

  if (event.key === "Escape") {
    cancelPending();
    last = { ...last, at: Number.NEGATIVE_INFINITY };
    if (event.target instanceof Element && event.target.closest("dialog, [role=menu], [role=dialog]")) {
      return;
    }

    // Close the menu here, because its chunk may still be loading.
    const menu = findOpenMenu();
    if (menu) {
      return menu.click();
    }

    const wasSuspended = isTypingSuspended();
    mode = "commanding";
    if (!wasSuspended && !capturesKeys(event.target)) {
      findBinding(commands, "Escape")?.();
    }
  } else if (event.key === "Tab" && mode === "writing") {
    mode = "ready";
  } else if (event.key?.length === 1 && !capturesKeys(event.target) && handleKey(event)) {
    event.preventDefault();
  }
});
addEventListener(
  "click",
  ({ isTrusted }) => {
    if (!isTrusted) {
      return;
    }
    mode = "ready";
    cancelPending();
  },
  true,
);
