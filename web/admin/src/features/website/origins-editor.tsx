/** Edits the websites allowed to embed the widget. */
import { type KeyboardEvent, useState } from "react";
import { Badge } from "../../ui/badge.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import fieldStyles from "../../ui/field.module.css";
import { TextField } from "../../ui/field.tsx";
import { Section } from "../../ui/section.tsx";
import { isUnsafe, readOrigin } from "./origins.ts";
import styles from "./page.module.css";

interface Props {
  origins: readonly string[];
  /** Server errors by field path, such as `allowed_origins/0`. */
  errors: Readonly<Record<string, string>>;
  onChange: (origins: string[]) => void;
}

export function Origins({ origins, errors, onChange }: Props) {
  const [typed, setTyped] = useState("");
  const [wrong, setWrong] = useState<string | undefined>();
  const add = () => {
    const read = readOrigin(typed);
    if ("wrong" in read) return setWrong(read.wrong);
    if (origins.includes(read.origin)) return setWrong("You've already added this website.");
    onChange([...origins, read.origin]);
    setTyped("");
    setWrong(undefined);
  };
  // Enter adds the website instead of submitting the form.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter") return;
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
              <span className={styles.words}>
                {origin}
                {errors[`allowed_origins/${index}`] && (
                  <span className={fieldStyles.error}>{errors[`allowed_origins/${index}`]}</span>
                )}
              </span>
              {isUnsafe(origin) && <Badge tone="notice">Not secure</Badge>}
              <IconButton
                icon="close"
                label={`Remove ${origin}`}
                onClick={() => onChange(origins.filter((one) => one !== origin))}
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
          value={typed}
          error={wrong ?? errors.allowed_origins}
          onChange={(event) => {
            setTyped(event.target.value);
            setWrong(undefined);
          }}
          onKeyDown={onKeyDown}
        />
        <Button onClick={add}>Add</Button>
      </div>
    </Section>
  );
}
