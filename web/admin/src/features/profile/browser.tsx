/** Per-browser preferences. Changes apply immediately so the user can try them out. */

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
  { id: "auto", label: "System" },
  { id: "light", label: "Light" },
  { id: "dark", label: "Dark" },
];

export function Browser() {
  const [colours, setColours] = useState(theme);
  const [keys, setKeys] = useState(singleKeys);
  const [sound, setSound] = useState(hasSound);
  return (
    <Section
      title="Browser preferences"
      anchor="browser"
      text="Changes apply immediately, in this browser only."
    >
      <div className="lines">
        <Switch
          label="Sound"
          hint="Play a sound when a chat needs a reply."
          checked={sound}
          onChange={(next) => {
            setSound(next);
            switchSound(next);
          }}
        />
        <div>
          <p>
            Manage push notifications for your phone or computer in <Link to="/phone">My notifications</Link>.
          </p>
        </div>
        <Switch
          label="Single-key shortcuts"
          hint="In Live Chat, press j for the next chat or r to reply. Turn this off if you use dictation or trigger shortcuts by accident."
          checked={keys}
          onChange={(next) => {
            setKeys(next);
            switchSingleKeys(next);
          }}
        />
        <div className={styles.colours}>
          <Choice
            label="Theme"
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
