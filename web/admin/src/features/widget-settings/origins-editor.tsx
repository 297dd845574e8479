/** Edits the websites allowed to embed the widget. */
import { type KeyboardEvent, useRef, useState } from "react";
import { Badge } from "../../ui/badge.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Section } from "../../ui/section.tsx";
import { useAddOnSubmit } from "../../ui/use-add-on-submit.ts";
import { isInsecure, parseOrigin } from "./origins.ts";
import styles from "./page.module.css";

interface Props {
  origins: readonly string[];
  /** Server errors by field path, such as `allowed_origins/0`. */
  errors: Readonly<Record<string, string>>;
  onChange: (origins: string[]) => void;
  /** The address being typed, which counts as an unsaved change. */
  input: string;
  onInput: (input: string) => void;
}

export function OriginsEditor({ origins, errors, onChange, input, onInput }: Props) {
  const field = useRef<HTMLInputElement>(null);
  const [rejected, setRejected] = useState<{ input: string; error: string }>();
  const error = rejected?.input === input ? rejected.error : undefined;

  const add = () => {
    const parsed = parseOrigin(input);
    if ("error" in parsed) {
      setRejected({ input, error: parsed.error });
      return false;
    }

    onChange([...new Set([...origins, parsed.origin])]);
    onInput("");
    setRejected(undefined);
    return true;
  };
  useAddOnSubmit(field, add);

  // Enter adds the website instead of submitting the form.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter") {
      return;
    }
    event.preventDefault();
    add();
  };

  return (
    <Section
      title="Allowed websites"
      anchor="websites"
      text="The widget only works on these websites. Add www and non-www versions separately."
    >
      {origins.length > 0 && (
        <ul className="lines">
          {origins.map((origin, index) => (
            <li key={origin} className="flush">
              <span className={`row-text ${styles.text}`}>
                {origin}
                {errors[`allowed_origins/${index}`] && (
                  <span className="field-error">{errors[`allowed_origins/${index}`]}</span>
                )}
              </span>
              {isInsecure(origin) && <Badge tone="notice">Not secure</Badge>}
              <IconButton
                icon="close"
                label={`Remove ${origin}`}
                onClick={() => onChange(origins.filter((other) => other !== origin))}
              />
            </li>
          ))}
        </ul>
      )}
      <div className={styles.add}>
        <TextField
          ref={field}
          label="Add a website"
          inputMode="url"
          autoComplete="off"
          spellCheck={false}
          placeholder="www.shop.example"
          value={input}
          error={error ?? errors.allowed_origins}
          onChange={({ target }) => onInput(target.value)}
          onKeyDown={onKeyDown}
        />
        <Button onClick={add}>Add</Button>
      </div>
    </Section>
  );
}
