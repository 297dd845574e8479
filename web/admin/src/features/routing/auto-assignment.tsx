/** Auto-assignment settings: offer each waiting chat to one teammate at a time. */
import { Switch } from "../../ui/switch.tsx";
import { IntegerField } from "../notifications/settings/integer-field.tsx";
import { AdvancedSection } from "./advanced-section.tsx";
import type { RoutingSectionProps } from "./form.tsx";
import styles from "./page.module.css";

export function AutoAssignmentSection({
  stored,
  value: { share, groups },
  set,
  errors,
  readOnly,
}: RoutingSectionProps) {
  const field = (label: string, name: "most" | "back_after_min") => (
    <IntegerField
      label={label}
      readOnly={readOnly}
      value={share[name]}
      error={errors[`share/${name}`]}
      onChange={(number) => set({ share: { ...share, [name]: number } })}
    />
  );

  return (
    <AdvancedSection
      title={`Auto-assignment${share.on ? ": on" : ""}`}
      anchor="desks"
      forceOpen={Object.keys(errors).some((path) => path.startsWith("share/"))}
    >
      <Switch
        label="Offer each waiting chat to one person"
        hint="Of the teammates with the admin panel open, the one with the fewest chats gets the offer. Anyone who's away or on time off is skipped. Texts and reminders are sent as usual."
        checked={share.on}
        disabled={readOnly}
        // Reset the limits to their saved values, since a hidden invalid field couldn't be fixed.
        onChange={(on) => set({ share: { ...stored.routing.share, on } })}
      />
      {groups.length > 1 && (
        <p className={styles.soft}>
          Chats are only offered to members of the matching group and teammates who aren't in any group.
        </p>
      )}
      {share.on && (
        <>
          <div className={styles.steps}>
            {field("Max chats per person", "most")}
            {field("Time to accept (minutes)", "back_after_min")}
          </div>
          <p className={styles.soft}>
            Teammates accept a chat by typing, replying, or claiming it. Otherwise, it moves to the next
            person and isn't offered to them again.
          </p>
        </>
      )}
    </AdvancedSection>
  );
}
