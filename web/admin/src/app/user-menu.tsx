/** Shows the current user and their availability. On phones, it also lists the pages that have no tab. */
import { useNavigate } from "@tanstack/react-router";
import { lazy, useState } from "react";
import { loadOffline } from "../offline/lazy.ts";
import { Avatar } from "../ui/avatar.tsx";
import { LazyBoundary, lazyImport } from "../ui/lazy-import.tsx";
import { MenuButton } from "../ui/menu-button.tsx";
import { toastChunkLoadError, toastError } from "../ui/toast.tsx";
import { useAvailability } from "./availability.ts";
import { useIsPhone } from "./breakpoints.ts";
import { type NavItem, USER_MENU_ITEMS } from "./navigation.ts";
import { useDisabledWhenOffline } from "./offline-status.ts";
import { useMe } from "./session.ts";
import styles from "./sidebar.module.css";

const LogOutDialog = lazy(lazyImport(() => import("./log-out-dialog.tsx")));
const TimeOffDialog = lazy(
  lazyImport(() => import("../features/on-call/lazy-imports.ts").then((parts) => parts.loadTimeOffDialog())),
);

export function UserMenu({ overflowItems }: { overflowItems: readonly NavItem[] }) {
  const { name } = useMe();
  const [isLogOutOpen, setLogOutOpen] = useState(false);
  const [isTimeOffOpen, setTimeOffOpen] = useState(false);
  const { away, state, choices } = useAvailability();
  const offlineProps = useDisabledWhenOffline();
  const isPhone = useIsPhone();
  const navigate = useNavigate();

  const entryFor = ({ to, label, icon }: NavItem) => ({ icon, label, run: () => void navigate({ to }) });
  const logOut = async () => {
    await (await loadOffline()).logOut("/api/v1/session");
    await navigate({ to: "/login" });
  };
  // Logging out fails offline, so skip the confirmation.
  const handleLogOut = async () =>
    (await loadOffline()).hasUnsent() && navigator.onLine ? setLogOutOpen(true) : logOut();

  return (
    <>
      <MenuButton
        className={styles.user}
        label={`${name}, ${state}: more`}
        side="top"
        entries={[
          isPhone ? overflowItems.map(entryFor) : [],
          [
            ...choices,
            { icon: "calendar" as const, label: "Add time off…", run: () => setTimeOffOpen(true) },
          ].map((choice) => ({ ...choice, ...offlineProps })),
          [
            ...USER_MENU_ITEMS.map(entryFor),
            {
              icon: "leave",
              label: "Log out",
              run: () => void handleLogOut().catch((error) => toastError("Couldn't log out", error)),
            },
          ],
        ]}
      >
        <Avatar name={name} />
        <span className={styles.text}>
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
      {isTimeOffOpen && (
        <LazyBoundary onLoadError={toastChunkLoadError}>
          <TimeOffDialog onClose={() => setTimeOffOpen(false)} />
        </LazyBoundary>
      )}
      {isLogOutOpen && (
        <LazyBoundary onLoadError={toastChunkLoadError}>
          <LogOutDialog onConfirm={logOut} onClose={() => setLogOutOpen(false)} />
        </LazyBoundary>
      )}
    </>
  );
}
