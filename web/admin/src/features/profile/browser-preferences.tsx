/** Per-browser preferences. Changes apply immediately so the user can try them out. */

import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { areShortcutsEnabled, setShortcutsEnabled } from "../../app/shortcut-preference.ts";
import { isSoundEnabled, setSoundEnabled } from "../../app/sound-preference.ts";
import { getTheme, setTheme, type Theme } from "../../app/theme.ts";
import { type Option, RadioGroup } from "../../ui/radio-group.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import styles from "./page.module.css";

const THEMES: readonly Option<Theme>[] = [
  { id: "auto", label: "System" },
  { id: "light", label: "Light" },
  { id: "dark", label: "Dark" },
];

export function BrowserPreferences() {
  const [selectedTheme, setSelectedTheme] = useState(getTheme);
  const [keys, setKeys] = useState(areShortcutsEnabled);
  const [sound, setSound] = useState(isSoundEnabled);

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
            setSoundEnabled(next);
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
            setShortcutsEnabled(next);
          }}
        />
        <div className={styles.themes}>
          <RadioGroup
            label="Theme"
            options={THEMES}
            value={selectedTheme}
            onChange={(next) => {
              setSelectedTheme(next);
              setTheme(next);
            }}
          />
        </div>
      </div>
    </Section>
  );
}
