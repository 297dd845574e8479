/** A switch and description for each notification type. */
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { KINDS, TYPES } from "../kinds.ts";
import type { NoticeType } from "../types.ts";
import styles from "./form.module.css";
import type { Part } from "./form.tsx";
import { WholeField } from "./whole-field.tsx";

export function Kinds(part: Part) {
  const { value, set, faults, readOnly } = part;
  const turn = (type: NoticeType, on: boolean) =>
    set({ types: TYPES.filter((other) => (other === type ? on : value.types.includes(other))) });
  const text = "Choose which notifications your team gets. You can narrow these down for each recipient.";
  return (
    <Section title="Notification types" anchor="kinds" text={text}>
      <div className={styles.rows}>
        {TYPES.map((type) => {
          const { title, meaning, setting } = KINDS[type];
          const isOn = value.types.includes(type);
          return (
            <div key={type}>
              <Switch
                label={title}
                hint={meaning}
                checked={isOn}
                disabled={readOnly}
                onChange={(on) => turn(type, on)}
              />
              {setting && (isOn || faults[setting]) && <Setting field={setting} {...part} />}
            </div>
          );
        })}
      </div>
    </Section>
  );
}

const DELAYS = {
  customer_reply_after_s: { label: "Notify after (seconds)", seconds: 1 },
  unassigned_after_s: { label: "Remind after (minutes)", seconds: 60 },
};

type SettingProps = Part & { field: keyof typeof DELAYS | "visitor_may_mark_urgent" };

function Setting({ field, value, set, faults, readOnly }: SettingProps) {
  if (field === "visitor_may_mark_urgent")
    return (
      <Switch
        label="Let customers mark messages as urgent"
        checked={value[field]}
        disabled={readOnly}
        onChange={(on) => set({ [field]: on })}
      />
    );
  const { label, seconds } = DELAYS[field];
  return (
    <div className={styles.delay}>
      <WholeField
        label={label}
        readOnly={readOnly}
        value={(value[field] ?? 0) / seconds}
        error={faults[field]}
        onChange={(count) => set({ [field]: count * seconds })}
      />
    </div>
  );
}
