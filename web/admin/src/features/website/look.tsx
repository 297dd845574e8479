/** How the chat looks, how it begins, and what customers may send. */
import type { Position, Site } from "../../api/types.ts";
import { Choice, type Option } from "../../ui/choice.tsx";
import { TextField } from "../../ui/field.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import { useFileStorage } from "../health/queries.ts";
import { ColourField } from "./colour-field.tsx";
import styles from "./page.module.css";

const POSITIONS: readonly Option<Position>[] = [
  { id: "left", label: "Left" },
  { id: "right", label: "Right" },
  { id: "end", label: "Automatic" },
];

interface Props {
  draft: Site;
  errors: Readonly<Record<string, string>>;
  onChange: (draft: Site) => void;
}

export const withWidget = (site: Site, change: Partial<Site["widget"]>): Site => ({
  ...site,
  widget: { ...site.widget, ...change },
});

export function Look({ draft, errors, onChange }: Props) {
  const { widget } = draft;
  return (
    <Section title="Look" anchor="look">
      <div className={styles.fields}>
        <ColourField
          value={widget.colour}
          error={errors["widget/colour"]}
          onChange={(colour) => onChange(withWidget(draft, { colour }))}
        />
        <Choice
          label="Corner"
          hint="Automatic is on the right, and on the left where people read from right to left."
          options={POSITIONS}
          value={widget.position}
          error={errors["widget/position"]}
          onChange={(position) => onChange(withWidget(draft, { position }))}
        />
        <TextField
          label="A few words beside the button"
          hint="Up to 40 characters, such as “Ask us for a quote”. They do not show on phones, and go once the chat is opened. Leave it empty for the button alone."
          autoComplete="off"
          value={widget.label ?? ""}
          error={errors["widget/label"]}
          onChange={({ target }) => onChange(withWidget(draft, { label: target.value || null }))}
        />
        <TextField
          label="Greeting"
          hint="The first words in the chat. Leave it empty for ours, in the visitor's language."
          value={widget.greeting ?? ""}
          error={errors["widget/greeting"]}
          onChange={({ target }) => onChange(withWidget(draft, { greeting: target.value || null }))}
        />
      </div>
    </Section>
  );
}

export function Beginning({ draft, errors, onChange, disabled }: Props & { disabled: boolean }) {
  return (
    <Section title="How a chat begins" anchor="beginning">
      <div className={styles.fields}>
        <Switch
          label="Ask for name and number first"
          hint={
            draft.widget.contact_first
              ? "Customers fill in a short form before they can write."
              : "Customers write at once, and are asked for their number afterwards."
          }
          checked={draft.widget.contact_first ?? false}
          disabled={disabled}
          onChange={(contact_first) => onChange(withWidget(draft, { contact_first }))}
        />
        <TextField
          label="Phone number for emergencies"
          hint="Customers can call it until somebody answers them, when you are away, and when the chat is out of order."
          type="tel"
          autoComplete="tel"
          value={draft.emergency_phone ?? ""}
          error={errors.emergency_phone}
          onChange={({ target }) => onChange({ ...draft, emergency_phone: target.value || null })}
        />
      </div>
    </Section>
  );
}

export function Files({ draft, onChange, disabled }: Omit<Props, "errors"> & { disabled: boolean }) {
  const hasNoPlace = useFileStorage() === null;
  return (
    <Section title="Photos and files" anchor="files">
      <Switch
        label="Customers may send photos, files and voice messages"
        hint={
          hasNoPlace
            ? "There is no place for files yet. Whoever runs the server has to set DESKBELL__FILES__STORE."
            : "When this is off, you can still send them."
        }
        checked={draft.widget.files_allowed ?? true}
        disabled={disabled}
        onChange={(files_allowed) => onChange(withWidget(draft, { files_allowed }))}
      />
    </Section>
  );
}
