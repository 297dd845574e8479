/** Loading, not-found, and error states for routes. */
import { type ErrorComponentProps, Link, useRouter } from "@tanstack/react-router";
import { createContext, type ReactNode, use, useEffect, useState } from "react";
import { api } from "../api/client.ts";
import { Problem, UNREACHABLE } from "../api/problem.ts";
import { Button } from "../ui/button.tsx";
import { Empty } from "../ui/empty.tsx";
import { MissingPart } from "../ui/part.tsx";
import { Spinner } from "../ui/spinner.tsx";

/** Set by pages with nested routes, so that only one `main` element is rendered. */
export const InsideMain = createContext(false);

function Instead({ children }: { children: ReactNode }) {
  const Place = use(InsideMain) ? "div" : "main";
  return <Place className="centred">{children}</Place>;
}

export function Pending() {
  return (
    <Instead>
      <Spinner label="Loading" />
    </Instead>
  );
}

export function NotFound() {
  return (
    <Instead>
      <Empty title="Page not found" level={1}>
        <p>This page may have moved, or the link may be incorrect.</p>
        <Link to="/inbox">Go to Live Chat</Link>
      </Empty>
    </Instead>
  );
}

const AGAIN_AFTER_MS = 5_000;
const RELOAD_EVERY_MS = 60_000;
const RELOADED_AT = "deskbell:reloaded-at";

export function Failure({ error, reset }: ErrorComponentProps) {
  if (Problem.is(error)) return <Unread problem={error} reset={reset} />;
  if (error instanceof MissingPart) return <Missing />;
  return (
    <Trouble title="Something went wrong" text="Reload the page. Your chat drafts are saved.">
      <Button onClick={() => location.reload()}>Reload</Button>
    </Trouble>
  );
}

/** Shows a failed request, and retries automatically if the error is transient. */
function Unread({ problem, reset }: { problem: Problem; reset: () => void }) {
  const router = useRouter();
  const { isPassing } = problem;
  useEffect(() => {
    if (!isPassing) return;
    const timer = setInterval(() => void router.invalidate(), AGAIN_AFTER_MS);
    return () => clearInterval(timer);
  }, [isPassing, router]);
  const again = () => {
    reset();
    void router.invalidate();
  };
  return (
    <Trouble title={titleOf(problem)} text={problem.message}>
      <Button onClick={again}>Try again</Button>
    </Trouble>
  );
}

/** The page's chunk failed to load because the server is unreachable or has been upgraded. */
function Missing() {
  const [away, setAway] = useState<Problem | null>(null);
  useEffect(() => {
    const look = async () => {
      const answer = await api.GET("/api/v1/me").catch((error: unknown) => error);
      if (Problem.is(answer, UNREACHABLE)) return setAway(answer);
      setAway(null);
      reloadNowAndThen();
    };
    void look();
    const timer = setInterval(() => void look(), AGAIN_AFTER_MS);
    return () => clearInterval(timer);
  }, []);
  if (away) return <Trouble title={titleOf(away)} text={away.message} />;
  return (
    <Trouble title="Couldn't load this page" text="Reload the page. Your chat drafts are saved.">
      <Button onClick={() => location.reload()}>Reload</Button>
    </Trouble>
  );
}

/** Throttling prevents a reload loop if the chunk is permanently missing. */
function reloadNowAndThen(): void {
  if (Date.now() - Number(sessionStorage.getItem(RELOADED_AT)) < RELOAD_EVERY_MS) return;
  sessionStorage.setItem(RELOADED_AT, String(Date.now()));
  location.reload();
}

function Trouble({ title, text, children }: { title: string; text: string; children?: ReactNode }) {
  return (
    <Instead>
      <Empty title={title} level={1}>
        <p>{text}</p>
        {children}
      </Empty>
    </Instead>
  );
}

function titleOf(problem: Problem): string {
  if (problem.status === 0) return "Can't connect to the server";
  if (problem.status === 403) return "Administrator access required";
  if (problem.status === 404) return "This page is no longer available";
  return "Couldn't display this page";
}
