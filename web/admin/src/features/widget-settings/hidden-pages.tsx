/** Edits the pages where the widget is hidden. The server normalizes each entry to a path. */
import { useRef } from "react";
import { flushSync } from "react-dom";
import { Button, IconButton } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Section } from "../../ui/section.tsx";
import styles from "./page.module.css";

const PAGES_MAX = 50;

interface Props {
  pages: readonly string[];
  /** Server errors by field path, such as `widget/hidden_on/0`. */
  errors: Readonly<Record<string, string>>;
  onChange: (pages: string[]) => void;
}

export function HiddenPages({ pages, errors, onChange }: Props) {
  const list = useRef<HTMLUListElement>(null);
  const addButton = useRef<HTMLButtonElement>(null);
  const isFull = pages.length >= PAGES_MAX;

  const add = () => {
    flushSync(() => onChange([...pages, ""]));
    list.current?.querySelector<HTMLElement>("li:last-child input")?.focus();
  };
  const remove = (index: number) => {
    flushSync(() => onChange(pages.toSpliced(index, 1)));
    addButton.current?.focus();
  };

  return (
    <Section
      title="Hidden pages"
      anchor="hidden-pages"
      text={pages.length === 0 && "The widget appears on every page."}
      actions={
        <Button ref={addButton} variant="quiet" disabled={isFull} onClick={add}>
          Add page
        </Button>
      }
    >
      {pages.length > 0 && (
        <>
          <ul ref={list} className={`plain-list ${styles.pages}`}>
            {pages.map((page, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: pages have no other identity while they are edited
              <li key={index} className="flush">
                <TextField
                  label={<span className="unseen">Page {index + 1}</span>}
                  inputMode="url"
                  autoComplete="off"
                  autoCapitalize="none"
                  spellCheck={false}
                  placeholder="/checkout"
                  value={page}
                  error={errors[`widget/hidden_on/${index}`]}
                  onChange={({ target }) => onChange(pages.with(index, target.value))}
                />
                <IconButton
                  icon="close"
                  label={`Remove ${page || "empty row"}`}
                  onClick={() => remove(index)}
                />
              </li>
            ))}
          </ul>
          <small>
            Enter a URL or path. /shop matches that page and its subpages, while / matches only the home page.
            Use * as a wildcard, as in /*/cart.
            {isFull && ` You've reached the limit of ${PAGES_MAX} pages. Remove one to add another.`}
          </small>
        </>
      )}
    </Section>
  );
}
