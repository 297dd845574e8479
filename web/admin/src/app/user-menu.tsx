/** Shows the current user and their availability. On phones, it also lists the pages that have no tab. */
import { useNavigate } from "@tanstack/react-router";
import { lazy, useState } from "react";
import { offline } from "../offline/part.ts";
import { Avatar } from "../ui/avatar.tsx";
import { MenuButton } from "../ui/menu-button.tsx";
import { Late, part } from "../ui/part.tsx";
import { toastError, toastMissing } from "../ui/toast.tsx";
import { useAvailability } from "./availability.ts";
import { PERSONAL, type Place } from "./navigation.ts";
import { useOnlineEntry } from "./network.ts";
import { useIsPhone } from "./screen.ts";
import { useMe } from "./session.ts";
import styles from "./sidebar.module.css";

const LogOutDialog = lazy(part(() => import("./log-out-dialog.tsx")));
const AwayDialog = lazy(part(() => import("../features/duty/parts.ts").then((parts) => parts.awayDialog())));

export function UserMenu({ withoutTab }: { withoutTab: readonly Place[] }) {
  const { name } = useMe();
  const [isAsked, ask] = useState(false);
  const [isLeaving, setLeaving] = useState(false);
  const { away, state, choices } = useAvailability();
  const online = useOnlineEntry();
  const isPhone = useIsPhone();
  const navigate = useNavigate();
  const entryFor = ({ to, label, icon }: Place) => ({ icon, label, run: () => void navigate({ to }) });
  const logOut = async () => {
    await (await offline()).logOut("/api/v1/session");
    await navigate({ to: "/login" });
  };
  // Logging out fails offline, so skip the confirmation.
  const askOrLogOut = async () => ((await offline()).hasUnsent() && navigator.onLine ? ask(true) : logOut());
  return (
    <>
      <MenuButton
        className={styles.user}
        label={`${name}, ${state}: more`}
        side="top"
        entries={[
          isPhone ? withoutTab.map(entryFor) : [],
          [
            ...choices,
            { icon: "calendar" as const, label: "Add time off…", run: () => setLeaving(true) },
          ].map((choice) => ({ ...choice, ...online })),
          [
            ...PERSONAL.map(entryFor),
            {
              icon: "leave",
              label: "Log out",
              run: () => void askOrLogOut().catch((error) => toastError("Couldn't log out", error)),
            },
          ],
        ]}
      >
        <Avatar name={name} />
        <span className={styles.words}>
          <bdi>{name}</bdi>
          <small>
            <span className="dot" data-off={away ? "" : undefined} />
            {state}
          </small>
        </span>
        <span className={styles.tab} aria-hidden="true">
          {away ? "Away" : "More"}
        </span>
      </MenuButton>
      {isLeaving && (
        <Late onMissing={toastMissing}>
          <AwayDialog onClose={() => setLeaving(false)} />
        </Late>
      )}
      {isAsked && (
        <Late onMissing={toastMissing}>
          <LogOutDialog run={logOut} onClose={() => ask(false)} />
        </Late>
      )}
    </>
  );
}
