/**
 * The Ctrl+K search for chats, people, and settings. It's in the initial bundle because keys typed while it loaded
 * would end up in a reply to a customer.
 */
import { useNavigate } from "@tanstack/react-router";
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { IconButton } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import styles from "./command-palette.module.css";
import { splitAtMatch } from "./match.ts";
import { type SearchResult, useSearchResults } from "./search-results.ts";

const ID = "command-palette";

export function openCommandPalette(): void {
  const dialog = document.querySelector<HTMLDialogElement>(`#${ID}`);
  if (dialog?.open === false) {
    dialog.showModal();
  }
}

export function CommandPalette() {
  const dialog = useRef<HTMLDialogElement>(null);
  const navigate = useNavigate();
  const [query, setQuery] = useState("");
  const [isOpen, setOpen] = useState(false);
  const [selectedKey, setSelectedKey] = useState("");
  const { hits, error } = useSearchResults(query.trim(), isOpen);
  const selectedIndex = Math.max(
    0,
    hits.findIndex(({ key }) => key === selectedKey),
  );

  useCtrlK();

  const close = () => {
    dialog.current?.close();
    setQuery("");
    setSelectedKey("");
  };

  const select = (hit: SearchResult | undefined) => {
    close();
    if (hit) {
      void navigate(hit.link);
    }
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step && event.key !== "Enter") {
      return;
    }

    event.preventDefault();
    if (!step) {
      return select(hits[selectedIndex]);
    }

    const next = (selectedIndex + step + hits.length) % hits.length;
    setSelectedKey(hits[next]?.key ?? "");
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
          aria-activedescendant={hits[selectedIndex] && `${ID}-${selectedIndex}`}
          placeholder="Search chats, people, and settings"
          autoComplete="off"
          enterKeyHint="go"
          maxLength={100}
          value={query}
          onChange={({ target }) => {
            setQuery(target.value);
            setSelectedKey("");
          }}
          onKeyDown={onKeyDown}
        />
        <IconButton icon="close" label="Back" onClick={close} />
      </div>
      <ResultList hits={hits} selectedIndex={selectedIndex} query={query.trim()} onSelect={select} />
      <p className={styles.error} role="status">
        {error}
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

interface ResultListProps {
  hits: readonly SearchResult[];
  selectedIndex: number;
  query: string;
  onSelect: (hit: SearchResult) => void;
}

function ResultList({ hits, selectedIndex, query, onSelect }: ResultListProps) {
  const renderOption = (hit: SearchResult, index: number) => {
    const [before, found, after] = splitAtMatch(hit.label, query) ?? [hit.label];
    return (
      <button
        key={hit.key}
        id={`${ID}-${index}`}
        type="button"
        role="option"
        aria-selected={index === selectedIndex}
        tabIndex={-1}
        onClick={() => onSelect(hit)}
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
    <div id={`${ID}-hits`} className={styles.results} role="listbox" aria-label="Results">
      {[...new Set(hits.map(({ group }) => group))].map((group) => (
        <div key={group} role="group" aria-label={group}>
          <small aria-hidden="true">{group}</small>
          {hits.map((hit, index) => hit.group === group && renderOption(hit, index))}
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
      const hasOnlyCtrlOrMeta = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey;
      if (!isK || !hasOnlyCtrlOrMeta) {
        return;
      }

      event.preventDefault();
      // Don't open on top of another dialog.
      if (!document.activeElement?.closest("[role=dialog]")) {
        openCommandPalette();
      }
    };

    addEventListener("keydown", open);
    return () => removeEventListener("keydown", open);
  }, []);
}
