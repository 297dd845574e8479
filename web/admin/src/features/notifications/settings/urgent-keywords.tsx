/** Edits the urgent keywords for each language. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { isEqual } from "../../../settings/merge.ts";
import { Button } from "../../../ui/button.tsx";
import { SelectField } from "../../../ui/field.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Section } from "../../../ui/section.tsx";
import { TagInput } from "../../../ui/tag-input.tsx";
import { defaultKeywordsQuery } from "../queries.ts";
import type { SettingsSectionProps } from "./form.tsx";
import { KEYWORD_CHARS_MAX, languageName, SUGGESTED_LANGUAGES, sortLanguages } from "./keyword-languages.ts";
import styles from "./urgent-keywords.module.css";
import { findFieldError } from "./validation.ts";

export function UrgentKeywords({ value, set, errors, readOnly }: SettingsSectionProps) {
  const { data: defaults } = useQuery(defaultKeywordsQuery);
  const lists = value.urgent_words;
  const [added, setAdded] = useState<readonly string[]>([]);
  const languages = sortLanguages([...new Set([...Object.keys(lists), ...added])]);
  const error = findFieldError(errors, "urgent_words");

  const setKeywords = (language: string, keywords: string[]) => {
    const { [language]: _, ...rest } = lists;
    const next = keywords.length > 0 ? { ...lists, [language]: keywords } : rest;
    if (keywords.length === 0 && !added.includes(language)) {
      setAdded([...added, language]);
    }
    set({ urgent_words: next });
  };

  return (
    <Section
      anchor="urgent-words"
      title="Urgent keywords"
      text="Messages with these keywords trigger an urgent text, even during quiet hours. “Pipe burst” also matches “the pipe has burst,” and phrases like “not urgent” don't count. Keywords catch about two emergencies in three, so we also ask customers whether it's urgent."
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
            open={added.includes(language) || error !== undefined || undefined}
          >
            <summary>
              <span className={styles.name}>{languageName(language)}</span>
              <span className={styles.keywordPreview} lang={language}>
                <bdi>{previewKeywords(lists[language] ?? [])}</bdi>
              </span>
              <Icon name="next" size={16} />
            </summary>
            <TagInput
              label={`Urgent keywords in ${languageName(language)}`}
              lang={language}
              tags={lists[language] ?? []}
              maxChars={KEYWORD_CHARS_MAX}
              disabled={readOnly}
              placeholder="Add a word or phrase"
              error={error}
              onChange={(keywords) => setKeywords(language, keywords)}
            />
          </details>
        ))}
      </div>
      {!readOnly && (
        <div className={styles.buttons}>
          <AddLanguage existing={languages} onAdd={(language) => setAdded([...added, language])} />
          {defaults && !isEqual(lists, defaults) && (
            <Button
              small
              variant="quiet"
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

const PREVIEW_COUNT = 6;

function previewKeywords(keywords: readonly string[]): string {
  if (keywords.length === 0) {
    return "No keywords yet";
  }
  const rest = keywords.length - PREVIEW_COUNT;
  return `${keywords.slice(0, PREVIEW_COUNT).join(", ")}${rest > 0 ? ` and ${rest} more` : ""}`;
}

function AddLanguage({
  existing,
  onAdd,
}: {
  existing: readonly string[];
  onAdd: (language: string) => void;
}) {
  const [open, setOpen] = useState(false);
  const rest = SUGGESTED_LANGUAGES.filter((language) => !existing.includes(language));

  if (rest.length === 0) {
    return null;
  }
  if (!open) {
    return (
      <div>
        <Button small variant="quiet" icon="plus" onClick={() => setOpen(true)}>
          Add a language
        </Button>
      </div>
    );
  }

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
