/** Edits the websites allowed to embed the widget. */
import { type KeyboardEvent, useState } from "react";
import { Badge } from "../../ui/badge.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Section } from "../../ui/section.tsx";
import { isInsecure, parseOrigin } from "./origins.ts";
import styles from "./page.module.css";

interface Props {
  origins: readonly string[];
  /** Server errors by field path, such as `allowed_origins/0`. */
  errors: Readonly<Record<string, string>>;
  onChange: (origins: string[]) => void;
}

export function OriginsEditor({ origins, errors, onChange }: Props) {
  const [input, setInput] = useState("");
  const [error, setError] = useState<string | undefined>();

  const add = () => {
    const parsed = parseOrigin(input);
    if ("error" in parsed) {
      return setError(parsed.error);
    }
    if (origins.includes(parsed.origin)) {
      return setError("You've already added this website.");
    }

    onChange([...origins, parsed.origin]);
    setInput("");
    setError(undefined);
  };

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
          label="Add a website"
          inputMode="url"
          autoComplete="off"
          spellCheck={false}
          placeholder="www.shop.example"
          value={input}
          error={error ?? errors.allowed_origins}
          onChange={(event) => {
            setInput(event.target.value);
            setError(undefined);
          }}
          onKeyDown={onKeyDown}
        />
        <Button onClick={add}>Add</Button>
      </div>
    </Section>
  );
}
