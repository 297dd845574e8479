/**
 * The Ctrl+K search for chats, people, and settings. It's in the initial bundle because keys typed while it loaded
 * would end up in a reply to a customer.
 */
import { useNavigate } from "@tanstack/react-router";
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { IconButton } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import styles from "./go-to.module.css";
import { type Hit, useHits } from "./hits.ts";
import { split } from "./match.ts";

const ID = "go-to";

export function openGoTo(): void {
  const dialog = document.querySelector<HTMLDialogElement>(`#${ID}`);
  if (dialog?.open === false) dialog.showModal();
}

export function GoTo() {
  const dialog = useRef<HTMLDialogElement>(null);
  const navigate = useNavigate();
  const [typed, setTyped] = useState("");
  const [isOpen, setOpen] = useState(false);
  const [chosenKey, choose] = useState("");
  const { hits, trouble } = useHits(typed.trim(), isOpen);
  const place = Math.max(
    0,
    hits.findIndex(({ key }) => key === chosenKey),
  );
  useCtrlK();
  const close = () => {
    dialog.current?.close();
    setTyped("");
    choose("");
  };
  const go = (hit: Hit | undefined) => {
    close();
    if (hit) void navigate(hit.link);
  };
  const onKey = (event: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!by && event.key !== "Enter") return;
    event.preventDefault();
    if (!by) return go(hits[place]);
    const next = (place + by + hits.length) % hits.length;
    choose(hits[next]?.key ?? "");
    document.getElementById(`${ID}-${next}`)?.scrollIntoView({ block: "nearest" });
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a click beside it is Escape for the mouse
    <dialog
      ref={dialog}
      id={ID}
      className={styles.dialog}
      aria-label="Go to"
      onFocus={() => setOpen(true)}
      onCancel={close}
      onClose={({ currentTarget }) => setOpen(currentTarget.open)}
      onClick={({ target }) => target === dialog.current && close()}
    >
      <div className={styles.field}>
        <input
          role="combobox"
          aria-label="Go to"
          aria-expanded="true"
          aria-controls={`${ID}-hits`}
          aria-activedescendant={hits[place] && `${ID}-${place}`}
          placeholder="Search chats, people, and settings"
          autoComplete="off"
          enterKeyHint="go"
          maxLength={100}
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            choose("");
          }}
          onKeyDown={onKey}
        />
        <IconButton icon="close" label="Back" onClick={close} />
      </div>
      <Hits hits={hits} place={place} typed={typed.trim()} onGo={go} />
      <p className={styles.trouble} role="status">
        {trouble}
      </p>
      <p className={styles.keys} aria-hidden="true">
        <span>
          <kbd>↑</kbd> <kbd>↓</kbd> navigate
        </span>
        <span>
          <kbd>Enter</kbd> open
        </span>
        <span>
          <kbd>Esc</kbd> close
        </span>
      </p>
    </dialog>
  );
}

interface HitsProps {
  hits: readonly Hit[];
  place: number;
  typed: string;
  onGo: (hit: Hit) => void;
}

function Hits({ hits, place, typed, onGo }: HitsProps) {
  const option = (hit: Hit, index: number) => {
    const [before, found, after] = split(hit.label, typed) ?? [hit.label];
    return (
      <button
        key={hit.key}
        id={`${ID}-${index}`}
        type="button"
        role="option"
        aria-selected={index === place}
        tabIndex={-1}
        onClick={() => onGo(hit)}
      >
        <Icon name={hit.icon} />
        <bdi>
          {before}
          <b>{found}</b>
          {after}
        </bdi>
        <small>{hit.hint}</small>
      </button>
    );
  };
  return (
    <div id={`${ID}-hits`} className={styles.hits} role="listbox" aria-label="Results">
      {[...new Set(hits.map(({ group }) => group))].map((group) => (
        <div key={group} role="group" aria-label={group}>
          <small aria-hidden="true">{group}</small>
          {hits.map((hit, index) => hit.group === group && option(hit, index))}
        </div>
      ))}
    </div>
  );
}

function useCtrlK(): void {
  useEffect(() => {
    const open = (event: globalThis.KeyboardEvent) => {
      // Use the physical key on non-Latin layouts, such as Russian or Greek.
      const isK = /^[a-z]$/i.test(event.key) ? event.key.toLowerCase() === "k" : event.code === "KeyK";
      if (!isK || !(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey) return;
      event.preventDefault();
      // Don't open on top of another dialog.
      if (!document.activeElement?.closest("[role=dialog]")) openGoTo();
    };
    addEventListener("keydown", open);
    return () => removeEventListener("keydown", open);
  }, []);
}
