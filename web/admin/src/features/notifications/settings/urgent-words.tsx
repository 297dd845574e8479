/** Edits the urgent keywords for each language. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { SelectField } from "../../../ui/field.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Section } from "../../../ui/section.tsx";
import { Words } from "../../../ui/words.tsx";
import { defaultWordsQuery } from "../data.ts";
import { faultIn } from "./faults.ts";
import type { Part } from "./form.tsx";
import { languageName, MORE_LANGUAGES, WORD_CHARS_MAX } from "./languages.ts";
import { same } from "./merge.ts";
import styles from "./urgent-words.module.css";

export function UrgentWords({ value, set, faults, readOnly }: Part) {
  const { data: defaults } = useQuery(defaultWordsQuery);
  const lists = value.urgent_words;
  const [added, setAdded] = useState<readonly string[]>([]);
  const languages = [...Object.keys(lists), ...added.filter((language) => !(language in lists))];
  const fault = faultIn(faults, "urgent_words");

  const change = (language: string, words: string[]) => {
    const { [language]: _, ...rest } = lists;
    const next = words.length > 0 ? { ...lists, [language]: words } : rest;
    if (words.length === 0 && !added.includes(language)) setAdded([...added, language]);
    set({ urgent_words: next });
  };
  return (
    <Section
      anchor="urgent-words"
      title="Urgent keywords"
      text="Messages with these keywords trigger an urgent text, even during quiet hours. “Pipe burst” also matches “the pipe has burst,” and phrases like “not urgent” don't count."
    >
      {languages.length === 0 && (
        <p className={styles.none}>
          No keywords yet. Add problems that can't wait until morning, like “burst pipe” or “flood.”
        </p>
      )}
      <div>
        {languages.map((language) => (
          <details
            key={language}
            className={styles.language}
            open={added.includes(language) || fault !== undefined || undefined}
          >
            <summary>
              <span className={styles.name}>{languageName(language)}</span>
              <span className={styles.some} lang={language}>
                <bdi>{someOf(lists[language] ?? [])}</bdi>
              </span>
              <Icon name="next" size={16} />
            </summary>
            <Words
              label={`Urgent keywords in ${languageName(language)}`}
              lang={language}
              words={lists[language] ?? []}
              maxChars={WORD_CHARS_MAX}
              disabled={readOnly}
              placeholder="Add a word or phrase"
              error={fault}
              onChange={(words) => change(language, words)}
            />
          </details>
        ))}
      </div>
      {!readOnly && (
        <div className={styles.buttons}>
          <AddLanguage known={languages} onAdd={(language) => setAdded([...added, language])} />
          {defaults && !same(lists, defaults) && (
            <Button
              small
              look="quiet"
              icon="reopen"
              onClick={() => {
                setAdded([]);
                set({ urgent_words: defaults });
              }}
            >
              Restore default keywords
            </Button>
          )}
        </div>
      )}
    </Section>
  );
}

const SHOWN = 6;

function someOf(words: readonly string[]): string {
  if (words.length === 0) return "No keywords yet";
  const rest = words.length - SHOWN;
  return `${words.slice(0, SHOWN).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
}

function AddLanguage({ known, onAdd }: { known: readonly string[]; onAdd: (language: string) => void }) {
  const [open, setOpen] = useState(false);
  const rest = MORE_LANGUAGES.filter((language) => !known.includes(language));
  if (rest.length === 0) return null;
  if (!open)
    return (
      <div>
        <Button small look="quiet" icon="plus" onClick={() => setOpen(true)}>
          Add a language
        </Button>
      </div>
    );
  return (
    <div className={styles.add}>
      <SelectField
        label="Language to add"
        value=""
        autoFocus
        onChange={({ target }) => {
          onAdd(target.value);
          setOpen(false);
        }}
      >
        <option value="" disabled>
          Choose a language
        </option>
        {rest.map((language) => (
          <option key={language} value={language}>
            {languageName(language)}
          </option>
        ))}
      </SelectField>
    </div>
  );
}
