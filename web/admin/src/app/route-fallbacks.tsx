/** Loading, not-found, and error states for routes. */

import { Problem, UNREACHABLE } from "@deskbell/core/api/problem.ts";
import { type ErrorComponentProps, Link, useRouter } from "@tanstack/react-router";
import { createContext, type ReactNode, use, useEffect, useState } from "react";
import { api } from "../api/client.ts";
import { Button } from "../ui/button.tsx";
import { EmptyState } from "../ui/empty-state.tsx";
import { ChunkLoadError } from "../ui/lazy-import.tsx";
import { Spinner } from "../ui/spinner.tsx";

/** Set by pages with nested routes, so that only one `main` element is rendered. */
export const InsideMain = createContext(false);

function FallbackLayout({ children }: { children: ReactNode }) {
  const Container = use(InsideMain) ? "div" : "main";
  return <Container className="centered">{children}</Container>;
}

export function RoutePending() {
  return (
    <FallbackLayout>
      <Spinner label="Loading" />
    </FallbackLayout>
  );
}

export function NotFound() {
  return (
    <FallbackLayout>
      <EmptyState title="Page not found" level={1}>
        <p>This page may have moved, or the link may be incorrect.</p>
        <Link to="/inbox">Go to Live Chat</Link>
      </EmptyState>
    </FallbackLayout>
  );
}

const RETRY_INTERVAL_MS = 5_000;
const MIN_RELOAD_INTERVAL_MS = 60_000;
const RELOADED_AT_KEY = "deskbell:reloaded-at";

export function RouteError({ error, reset }: ErrorComponentProps) {
  if (Problem.is(error)) {
    return <RequestError problem={error} reset={reset} />;
  }
  if (error instanceof ChunkLoadError) {
    return <ChunkError />;
  }
  return <ReloadPrompt title="Something went wrong" />;
}

/** Shows a failed request, and retries automatically if the error is transient. */
function RequestError({ problem, reset }: { problem: Problem; reset: () => void }) {
  const router = useRouter();
  const { isTransient } = problem;

  useEffect(() => {
    if (!isTransient) {
      return;
    }
    const timer = setInterval(() => void router.invalidate(), RETRY_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [isTransient, router]);

  const retry = () => {
    reset();
    void router.invalidate();
  };

  return (
    <ErrorMessage title={errorTitle(problem)} text={problem.message}>
      <Button onClick={retry}>Try again</Button>
    </ErrorMessage>
  );
}

/** The page's chunk failed to load because the server is unreachable or has been upgraded. */
function ChunkError() {
  const [networkError, setNetworkError] = useState<Problem | null>(null);

  useEffect(() => {
    const check = async () => {
      const response = await api.GET("/api/v1/me").catch((error: unknown) => error);
      if (Problem.is(response, UNREACHABLE)) {
        return setNetworkError(response);
      }
      setNetworkError(null);
      throttledReload();
    };

    void check();
    const timer = setInterval(() => void check(), RETRY_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);

  if (networkError) {
    return <ErrorMessage title={errorTitle(networkError)} text={networkError.message} />;
  }
  return <ReloadPrompt title="Couldn't load this page" />;
}

function ReloadPrompt({ title }: { title: string }) {
  return (
    <ErrorMessage title={title} text="Reload the page. Your chat drafts are saved.">
      <Button onClick={() => location.reload()}>Reload</Button>
    </ErrorMessage>
  );
}

/** Throttling prevents a reload loop if the chunk is permanently missing. */
function throttledReload(): void {
  if (Date.now() - Number(sessionStorage.getItem(RELOADED_AT_KEY)) < MIN_RELOAD_INTERVAL_MS) {
    return;
  }
  sessionStorage.setItem(RELOADED_AT_KEY, String(Date.now()));
  location.reload();
}

function ErrorMessage({ title, text, children }: { title: string; text: string; children?: ReactNode }) {
  return (
    <FallbackLayout>
      <EmptyState title={title} level={1}>
        <p>{text}</p>
        {children}
      </EmptyState>
    </FallbackLayout>
  );
}

function errorTitle(problem: Problem): string {
  if (problem.status === 0) {
    return "Can't connect to the server";
  }
  if (problem.status === 403) {
    return "Administrator access required";
  }
  if (problem.status === 404) {
    return "This page is no longer available";
  }
  return "Couldn't display this page";
}
