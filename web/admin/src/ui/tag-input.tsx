/** Edits a list of words or phrases, newest first. Enter or a comma adds a tag; Backspace edits the newest. */
import { type ClipboardEvent, type KeyboardEvent, useId, useRef, useState } from "react";
import { Icon } from "./icon.tsx";
import styles from "./tag-input.module.css";
import { useAddOnSubmit } from "./use-add-on-submit.ts";

interface Props {
  label: string;
  hint?: string;
  error?: string | undefined;
  placeholder?: string;
  tags: readonly string[];
  maxChars: number;
  lang?: string;
  disabled?: boolean;
  onChange: (tags: string[]) => void;
}

export function TagInput({
  label,
  hint,
  error,
  placeholder,
  tags,
  maxChars,
  lang,
  disabled = false,
  onChange,
}: Props) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [draft, setDraft] = useState("");
  const [isInvalid, setIsInvalid] = useState(false);
  const errorMessage = isInvalid ? "Include at least one letter or number." : error;

  const add = (text: string) => {
    const isOnlySymbols = text.trim() !== "" && !/[\p{L}\p{N}]/u.test(text);
    setIsInvalid(isOnlySymbols);
    if (isOnlySymbols) {
      return false;
    }

    const known = new Set(tags.map((tag) => tag.toLowerCase()));
    const fresh = text
      .split(/[,;\n]/)
      .map((tag) => tag.trim().replace(/\s+/g, " ").slice(0, maxChars))
      .filter((tag) => {
        const isFresh = /[\p{L}\p{N}]/u.test(tag) && !known.has(tag.toLowerCase());
        known.add(tag.toLowerCase());
        return isFresh;
      });

    if (fresh.length > 0) {
      onChange([...fresh, ...tags]);
    }
    setDraft("");
    return true;
  };
  useAddOnSubmit(input, () => add(draft));

  const onKey = (event: KeyboardEvent) => {
    if (event.key === "Enter" || event.key === ",") {
      event.preventDefault();
      add(draft);
    } else if (event.key === "Backspace" && draft === "" && tags.length > 0) {
      event.preventDefault();
      setDraft(tags[0] ?? "");
      onChange(tags.slice(1));
    }
  };

  const onPaste = (event: ClipboardEvent) => {
    const text = event.clipboardData.getData("text");
    if (!/[,;\n]/.test(text)) {
      return;
    }
    event.preventDefault();
    add(`${draft}${text}`);
  };

  const describedBy = [hint && `${id}-hint`, errorMessage && `${id}-error`].filter(Boolean).join(" ");

  return (
    <div className={styles.field}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      {/* Above the tags, which may overflow a phone's screen. */}
      {errorMessage && (
        <p id={`${id}-error`} className="field-error">
          {errorMessage}
        </p>
      )}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the input within is there for the keyboard */}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a click beside the words means the input */}
      <div
        className={styles.frame}
        data-invalid={errorMessage !== undefined}
        onClick={() => input.current?.focus()}
      >
        {!disabled && (
          <input
            ref={input}
            id={id}
            className={styles.input}
            lang={lang}
            value={draft}
            maxLength={maxChars}
            placeholder={placeholder}
            autoComplete="off"
            enterKeyHint="done"
            aria-describedby={describedBy || undefined}
            aria-invalid={errorMessage !== undefined || undefined}
            onChange={(event) => setDraft(event.target.value)}
            onKeyDown={onKey}
            onPaste={onPaste}
            onBlur={() => add(draft)}
          />
        )}
        <ul className={styles.list} aria-label={label}>
          {tags.map((tag) => (
            <li key={tag} className={styles.tag}>
              <bdi lang={lang}>{tag}</bdi>
              {!disabled && (
                <button
                  type="button"
                  aria-label={`Remove ${tag}`}
                  onClick={(event) => {
                    event.stopPropagation();
                    onChange(tags.filter((other) => other !== tag));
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
        <p id={`${id}-hint`} className="hint">
          {hint}
        </p>
      )}
    </div>
  );
}
