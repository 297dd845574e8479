/** Edits a list of words or phrases, newest first. Enter or a comma adds a tag; Backspace edits the newest. */
import { type ClipboardEvent, type KeyboardEvent, useId, useRef, useState } from "react";
import { Icon } from "./icon.tsx";
import styles from "./words.module.css";

interface Props {
  label: string;
  hint?: string;
  error?: string | undefined;
  placeholder?: string;
  words: readonly string[];
  maxChars: number;
  lang?: string;
  disabled?: boolean;
  onChange: (words: string[]) => void;
}

export function Words({
  label,
  hint,
  error,
  placeholder,
  words,
  maxChars,
  lang,
  disabled = false,
  onChange,
}: Props) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState("");
  const [isNoWord, setIsNoWord] = useState(false);
  const wrong = isNoWord ? "Include at least one letter or number." : error;

  const add = (text: string) => {
    const nothingToRead = text.trim() !== "" && !/[\p{L}\p{N}]/u.test(text);
    setIsNoWord(nothingToRead);
    if (nothingToRead) return;
    const known = new Set(words.map((word) => word.toLowerCase()));
    const fresh = text
      .split(/[,;\n]/)
      .map((word) => word.trim().replace(/\s+/g, " ").slice(0, maxChars))
      .filter((word) => {
        const isFresh = /[\p{L}\p{N}]/u.test(word) && !known.has(word.toLowerCase());
        known.add(word.toLowerCase());
        return isFresh;
      });
    if (fresh.length > 0) onChange([...fresh, ...words]);
    setTyped("");
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Enter" || event.key === ",") {
      event.preventDefault();
      add(typed);
    } else if (event.key === "Backspace" && typed === "" && words.length > 0) {
      event.preventDefault();
      setTyped(words[0] ?? "");
      onChange(words.slice(1));
    }
  };
  const onPaste = (event: ClipboardEvent) => {
    const text = event.clipboardData.getData("text");
    if (!/[,;\n]/.test(text)) return;
    event.preventDefault();
    add(`${typed}${text}`);
  };
  const described = [hint && `${id}-hint`, wrong && `${id}-error`].filter(Boolean).join(" ");

  return (
    <div className={styles.field}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      {/* Above the tags, which may overflow a phone's screen. */}
      {wrong && (
        <p id={`${id}-error`} className={styles.error}>
          {wrong}
        </p>
      )}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the input within is there for the keyboard */}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a click beside the words means the input */}
      <div className={styles.frame} data-invalid={wrong !== undefined} onClick={() => input.current?.focus()}>
        {!disabled && (
          <input
            ref={input}
            id={id}
            className={styles.input}
            lang={lang}
            value={typed}
            maxLength={maxChars}
            placeholder={placeholder}
            autoComplete="off"
            enterKeyHint="done"
            aria-describedby={described || undefined}
            aria-invalid={wrong !== undefined || undefined}
            onChange={(event) => setTyped(event.target.value)}
            onKeyDown={onKey}
            onPaste={onPaste}
            onBlur={() => add(typed)}
          />
        )}
        <ul className={styles.list} aria-label={label}>
          {words.map((word) => (
            <li key={word} className={styles.word}>
              <bdi lang={lang}>{word}</bdi>
              {!disabled && (
                <button
                  type="button"
                  aria-label={`Remove ${word}`}
                  onClick={(event) => {
                    event.stopPropagation();
                    onChange(words.filter((other) => other !== word));
                    input.current?.focus();
                  }}
                >
                  <Icon name="close" size={12} />
                </button>
              )}
            </li>
          ))}
        </ul>
      </div>
      {hint && (
        <p id={`${id}-hint`} className={styles.hint}>
          {hint}
        </p>
      )}
    </div>
  );
}
