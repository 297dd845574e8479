/** Who is logged in, and whether they are there to answer. On a phone it also leads to the pages without a tab. */
import { useMutation } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { lazy, useState } from "react";
import { api, the } from "../api/client.ts";
import type { Me } from "../api/types.ts";
import { coming, inHours, time, tomorrowMorning } from "../features/inbox/time.ts";
import { filesOf, forgetAllFiles } from "../live/kept-files.ts";
import { Avatar } from "../ui/avatar.tsx";
import { MenuButton, type MenuEntry } from "../ui/menu-button.tsx";
import { Late, part } from "../ui/part.tsx";
import { useNow } from "../ui/time.tsx";
import { toastError } from "../ui/toast.tsx";
import type { Place } from "./navigation.ts";
import { queries } from "./queries.ts";
import { useIsPhone } from "./screen.ts";
import { meQuery, useMe } from "./session.ts";
import styles from "./sidebar.module.css";

const LogOutDialog = lazy(part(() => import("./log-out-dialog.tsx")));

export function UserMenu({ withoutTab }: { withoutTab: readonly Place[] }) {
  const { id, name, away_until } = useMe();
  const [isAsked, ask] = useState(false);
  const now = useNow();
  const isPhone = useIsPhone();
  const navigate = useNavigate();
  const logOut = useMutation({
    mutationFn: () => api.DELETE("/api/v1/session"),
    onSuccess: async () => {
      await forgetAllFiles();
      queries.clear();
      await navigate({ to: "/login" });
    },
  });
  const away = away_until && Date.parse(away_until) > now ? away_until : null;
  const state = away ? `Back ${coming(away, now)}` : "Available";
  return (
    <>
      <MenuButton
        className={styles.user}
        label={`${name}, ${state}: more`}
        side="top"
        entries={[
          isPhone
            ? withoutTab.map(({ to, label, icon }) => ({ icon, label, run: () => void navigate({ to }) }))
            : [],
          useAvailability(away !== null),
          [
            { icon: "person", label: "Your profile", run: () => void navigate({ to: "/profile" }) },
            {
              icon: "leave",
              label: "Log out",
              run: () => (filesOf(id).hasUnsent ? ask(true) : logOut.mutate()),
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
      {isAsked && (
        <Late onMissing={() => logOut.mutate()}>
          <LogOutDialog run={() => logOut.mutateAsync()} onClose={() => ask(false)} />
        </Late>
      )}
    </>
  );
}

function useAvailability(isAway: boolean): readonly MenuEntry[] {
  const { mutate } = useMutation({
    mutationFn: (away_until: string | null) =>
      the<Me>(api.PUT("/api/v1/me/availability", { body: { away_until } })),
    onSuccess: (me) => queries.setQueryData(meQuery.queryKey, me),
    onError: (error) => toastError("Your availability was not changed", error),
  });
  return [
    ...(isAway ? [{ icon: "check" as const, label: "Available", run: () => mutate(null) }] : []),
    { icon: "clock", label: "Away for 30 minutes", run: () => mutate(inHours(0.5)) },
    { icon: "clock", label: "Away for 2 hours", run: () => mutate(inHours(2)) },
    {
      icon: "moon",
      label: "Away until tomorrow",
      hint: time(tomorrowMorning()),
      run: () => mutate(tomorrowMorning()),
    },
  ];
}
