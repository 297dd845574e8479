/** What holds in this browser alone. It is tried out by pressing it, so nothing here waits for Save. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { singleKeys, switchSingleKeys } from "../../app/single-keys.ts";
import { hasSound, switchSound } from "../../app/sound.ts";
import { chooseTheme, type Theme, theme } from "../../app/theme.ts";
import { Choice, type Option } from "../../ui/choice.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import styles from "./page.module.css";

const THEMES: readonly Option<Theme>[] = [
  { id: "auto", label: "As the device" },
  { id: "light", label: "Light" },
  { id: "dark", label: "Dark" },
];

export function Browser() {
  const [colours, setColours] = useState(theme);
  const [keys, setKeys] = useState(singleKeys);
  const [sound, setSound] = useState(hasSound);
  return (
    <Section title="In this browser" anchor="browser" text="These take effect at once.">
      <div className="lines">
        <Switch
          label="Sound"
          hint="When a customer needs an answer."
          checked={sound}
          onChange={(next) => {
            setSound(next);
            switchSound(next);
          }}
        />
        <div>
          <p>
            Alerts are switched on and off under <Link to="/phone">Your phone</Link>, also for a computer.
          </p>
        </div>
        <Switch
          label="Single keys in Live Chat"
          hint="j for the next chat, r to answer. Switch them off if you dictate, or press keys by accident."
          checked={keys}
          onChange={(next) => {
            setKeys(next);
            switchSingleKeys(next);
          }}
        />
        <div className={styles.colours}>
          <Choice
            label="Colours"
            options={THEMES}
            value={colours}
            onChange={(next) => {
              setColours(next);
              chooseTheme(next);
            }}
          />
        </div>
      </div>
    </Section>
  );
}
