/** Edits an auto-reply's text in each language. */
import type { SettingsModel } from "../../settings/save.ts";
import { useVersionedSettings } from "../../settings/use-versioned-settings.tsx";
import { Button } from "../../ui/button.tsx";
import { DialogActions } from "../../ui/dialog.tsx";
import { TextArea, TextField } from "../../ui/field.tsx";
import { useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { parseInteger } from "../notifications/settings/parse-integer.ts";
import { MissingPhoneNotice } from "./missing-phone-notice.tsx";
import { type AutoReplies, autoRepliesResource, LANGUAGES } from "./queries.ts";
import type { AutoReplyKind } from "./titles.ts";

const PHONE_HELP = "{phone} inserts your emergency phone number.";
const HELP: Readonly<Record<AutoReplyKind, string>> = {
  closed: `{opens} inserts your next opening time, such as “tomorrow at 8:00 AM.” ${PHONE_HELP}`,
  urgent: `The first sentence is skipped if no one could be notified, so put any advice after it. ${PHONE_HELP}`,
  late: PHONE_HELP,
  safety: `{emergency} inserts your country's emergency number, such as 911. ${PHONE_HELP}`,
};

interface Props {
  kind: AutoReplyKind;
  replies: AutoReplies;
  onClose: () => void;
}

/** The fields are `minutes` and one text per language tag, so only edits to the same language conflict. */
function autoReplyModel(
  kind: AutoReplyKind,
  defaults: Record<string, string>,
): SettingsModel<AutoReplies, Record<string, string>> {
  return {
    resource: autoRepliesResource,
    read: (stored) => ({ ...defaults, ...stored[kind].texts, minutes: String(stored.late_after_min) }),
    write: (stored, { minutes = String(stored.late_after_min), ...edited }) => {
      const custom = Object.entries({ ...stored[kind].texts, ...edited }).filter(
        ([tag, text]) => text && text !== defaults[tag],
      );
      return {
        ...stored,
        late_after_min: parseInteger(minutes),
        [kind]: { ...stored[kind], texts: Object.fromEntries(custom) },
      };
    },
    labels: { ...LANGUAGES, minutes: "Send after (minutes)" },
    normalize: (values) =>
      Object.fromEntries(
        Object.entries(values).map(([field, text]) => [field, text.trim() || (defaults[field] ?? "")]),
      ),
  };
}

export function AutoReplyForm({ kind, replies, onClose }: Props) {
  const defaults = Object.fromEntries(
    Object.keys(LANGUAGES).map((tag) => [tag, replies[kind].standard?.[tag] ?? ""]),
  );
  const { value, set, save, isSaving, error, fieldErrors, formError, dialog } = useVersionedSettings(
    autoReplyModel(kind, defaults),
    replies,
  );

  const isDelayInvalid = Number.isNaN(parseInteger(value.minutes ?? ""));
  const { form, errorOf } = useForm(
    { late_after_min: isDelayInvalid ? "Enter a whole number of minutes, such as 10." : undefined },
    error,
    () => save({ onSaved: onClose }),
  );

  return (
    <form className="stack" {...form}>
      {formError && <Notice kind="bad">{formError}</Notice>}
      <p className="hint">{HELP[kind]}</p>
      <MissingPhoneNotice inNewTab />
      {kind === "late" && (
        <TextField
          label="Send after (minutes)"
          inputMode="numeric"
          value={value.minutes}
          error={errorOf("late_after_min")}
          onChange={({ target }) => set({ minutes: target.value })}
        />
      )}
      {Object.entries(LANGUAGES).map(([tag, name]) => (
        <TextArea
          key={tag}
          label={name}
          lang={tag}
          dir="auto"
          rows={3}
          value={value[tag]}
          error={fieldErrors[`${kind}/texts/${tag}`]}
          onChange={({ target }) => set({ [tag]: target.value })}
        />
      ))}
      <DialogActions>
        <Button variant="quiet" onClick={() => set(defaults)}>
          Reset to default
        </Button>
        <Button onClick={onClose}>Cancel</Button>
        <Button variant="primary" type="submit" busy={isSaving}>
          {isSaving ? "Saving…" : "Save"}
        </Button>
      </DialogActions>
      {dialog}
    </form>
  );
}
