/** Whether waiting chats are offered to one person at a time. */
import { Switch } from "../../ui/switch.tsx";
import { WholeField } from "../notifications/settings/whole-field.tsx";
import type { Part } from "./form.tsx";
import styles from "./page.module.css";
import { Rare } from "./rare.tsx";

export function Desks({ stored, value: { share, groups }, set, faults, readOnly }: Part) {
  const field = (label: string, name: "most" | "back_after_min") => (
    <WholeField
      label={label}
      readOnly={readOnly}
      value={share[name]}
      error={faults[`share/${name}`]}
      onChange={(number) => set({ share: { ...share, [name]: number } })}
    />
  );
  return (
    <Rare
      title={`Handing out chats at desks${share.on ? ": on" : ""}`}
      anchor="desks"
      needed={Object.keys(faults).some((path) => path.startsWith("share/"))}
    >
      <Switch
        label="Offer each waiting chat to one person"
        hint="Of those who have the panel open, the one with the fewest chats. Whoever is away gets none, be it for an hour or on holiday. Texts and reminders go as always."
        checked={share.on}
        disabled={readOnly}
        // Numbers that are hidden go back to what is saved: a wrong one could not be corrected.
        onChange={(on) => set({ share: { ...stored.routing.share, on } })}
      />
      {groups.length > 1 && (
        <p className={styles.soft}>
          A chat is offered only to the members of its group, and to people who are in no group.
        </p>
      )}
      {share.on && (
        <>
          <div className={styles.steps}>
            {field("Chats for one person", "most")}
            {field("Minutes until it goes on", "back_after_min")}
          </div>
          <p className={styles.soft}>
            Typing, answering or taking makes the chat theirs. Without that, it goes on to the next, and never
            back.
          </p>
        </>
      )}
    </Rare>
  );
}
