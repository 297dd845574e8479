/** What stands around every page: the navigation, at the side or on a phone at the bottom. */
import { useMutation, useQuery } from "@tanstack/react-query";
import { Link, Outlet, useNavigate } from "@tanstack/react-router";
import { api } from "../api/client.ts";
import { useCompanyZone } from "../features/business/company-zone.ts";
import { healthQuery } from "../features/health/queries.ts";
import { settingsQuery } from "../features/notifications/data.ts";
import { LiveProvider } from "../live/provider.tsx";
import { Avatar } from "../ui/avatar.tsx";
import { Icon } from "../ui/icon.tsx";
import { MenuButton } from "../ui/menu-button.tsx";
import { OverDialogs } from "../ui/over-dialogs.ts";
import { AlertQuestion } from "./alert-question.tsx";
import { PLACES, type Place } from "./navigation.ts";
import { queries } from "./queries.ts";
import { useMe } from "./session.ts";
import styles from "./shell.module.css";
import { useGoKeys } from "./shortcuts.ts";
import { WaitingCount } from "./waiting-count.tsx";
import { WhoIsThere } from "./who-is-there.tsx";

const AT_THE_BOTTOM = 3;
const HEALTH_EVERY_MS = 60_000;

export function Shell() {
  const me = useMe();
  const navigate = useNavigate();
  useCompanyZone();
  const places = PLACES.filter((place) => !place.adminOnly || me.role === "admin");
  useGoKeys(
    Object.fromEntries(places.flatMap(({ key, to }) => (key ? [[key, () => void navigate({ to })]] : []))),
  );
  return (
    <div className={styles.shell}>
      <a className="skip" href="#content">
        Skip to content
      </a>
      <nav className={styles.nav} aria-label="Main">
        <Link to="/inbox" className={styles.brand} aria-label="Deskbell" tabIndex={-1}>
          <img src="/icon.svg" alt="" width="28" height="28" />
          <span>Deskbell</span>
        </Link>
        <ul className={styles.places}>
          {places.map((place, index) => (
            <li key={place.to} className={index < AT_THE_BOTTOM ? undefined : styles.secondary}>
              <PlaceLink place={place} />
            </li>
          ))}
        </ul>
        <UserMenu rest={places.slice(AT_THE_BOTTOM)} />
      </nav>
      <div className={styles.side}>
        <LiveProvider key={me.id} userId={me.id}>
          <NobodyIsTold />
          <AlertQuestion />
          <div id="content" className={styles.content} tabIndex={-1}>
            <OverDialogs value={<WhoIsThere />}>
              <Outlet />
            </OverDialogs>
            <WhoIsThere />
          </div>
        </LiveProvider>
      </div>
    </div>
  );
}

/** Chats arrive all the same, so that nobody would notice. */
function NobodyIsTold() {
  const { data: settings } = useQuery(settingsQuery);
  const { data: health } = useQuery({ ...healthQuery, refetchInterval: HEALTH_EVERY_MS });
  if (settings?.enabled === false)
    return (
      <p className={styles.off}>
        Nobody gets a text when a customer writes. <Link to="/notifications">Switch texts on</Link>
      </p>
    );
  if (!health?.words.some(({ part, status }) => status === "alarm" && (part === "sms" || part === "mail")))
    return null;
  return (
    <p className={styles.off}>
      Alerts about new chats do not get through. <Link to="/health">See why</Link>
    </p>
  );
}

function PlaceLink({ place }: { place: Place }) {
  return (
    <Link to={place.to} className={styles.place} activeProps={{ "aria-current": "page" }}>
      <Icon name={place.icon} />
      <span className={styles.long}>{place.label}</span>
      <span className={styles.short} aria-hidden="true">
        {place.short}
      </span>
      {place.to === "/inbox" && <WaitingCount />}
    </Link>
  );
}

function UserMenu({ rest }: { rest: readonly Place[] }) {
  const me = useMe();
  const navigate = useNavigate();
  const logOut = useMutation({
    mutationFn: () => api.DELETE("/api/v1/session"),
    onSuccess: async () => {
      queries.clear();
      await navigate({ to: "/login" });
    },
  });
  return (
    <MenuButton
      className={styles.user}
      label={`${me.name}: more`}
      side="top"
      entries={[
        ...rest.map(({ to, label, icon }) => ({
          icon,
          label,
          className: styles.onPhone,
          run: () => void navigate({ to }),
        })),
        { icon: "person", label: "Your profile", run: () => void navigate({ to: "/profile" }) },
        { icon: "leave", label: "Log out", run: () => logOut.mutate() },
      ]}
    >
      <Avatar name={me.name} />
      <span className={styles.name}>
        <bdi>{me.name}</bdi>
        <small>{me.role === "admin" ? "Administrator" : "Agent"}</small>
      </span>
      <span className={styles.short} aria-hidden="true">
        More
      </span>
    </MenuButton>
  );
}
