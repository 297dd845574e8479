/** The people who are notified instead of the person on call during business hours. */
import { Link } from "@tanstack/react-router";
import { Checkbox, CheckboxGroup } from "../../ui/checkbox.tsx";
import { Notice } from "../../ui/notice.tsx";
import { type GroupEditorProps, recipientName } from "./group-members.tsx";
import styles from "./page.module.css";

interface Props extends GroupEditorProps {
  hasBusinessHours: boolean;
  error: string | undefined;
}

export function OfficeMembers({ group, recipients, readOnly, hasBusinessHours, error, onChange }: Props) {
  const office = group.business_hours_members ?? [];
  const [first, second] = office;
  if (readOnly && !first) {
    return null;
  }

  // Calls ring people in the order that they were selected.
  const select = (id: string, isSelected: boolean) => {
    const others = office.filter((other) => other !== id);
    onChange({ ...group, business_hours_members: isSelected ? [...others, id] : others });
  };

  return (
    <fieldset disabled={readOnly} className={styles.stack}>
      <CheckboxGroup label="During business hours, notify" error={error}>
        {recipients.map(({ id, name }) => (
          <Checkbox
            key={id}
            label={<bdi>{name}</bdi>}
            checked={office.includes(id)}
            onChange={(isSelected) => select(id, isSelected)}
          />
        ))}
        <p className="hint">
          {first
            ? "The person on call is notified only after hours, on holidays, and when everyone selected is away."
            : "Select your office staff to keep the rotation for after hours only."}
          {second && ` Incoming calls ring ${recipientName(first, recipients)} first.`}
        </p>
      </CheckboxGroup>
      {first && !hasBusinessHours && (
        <Notice kind="warning">
          You haven't set business hours, so the person on call is still notified all day.{" "}
          <Link to="/business" hash="week">
            Set business hours
          </Link>
        </Notice>
      )}
    </fieldset>
  );
}
