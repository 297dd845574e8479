/** Setup is open until the first account exists, then limited to administrators. */
import { redirect } from "@tanstack/react-router";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { meQuery } from "../../app/session.ts";
import { STEPS, type Step } from "./steps.ts";

export const setupQuery = {
  queryKey: ["setup"],
  queryFn: () => unwrap(api.GET("/api/v1/setup")),
};

export function parseSetupSearch(search: Record<string, unknown>): { step?: Step } {
  const step = STEPS.find((candidate) => candidate === search.step);
  return step ? { step } : {};
}

export async function requireSetupAccess(): Promise<void> {
  const me = await queryClient.fetchQuery({ ...meQuery, retry: false }).catch(() => null);
  if (me?.role === "admin") {
    return;
  }
  if (me) {
    throw redirect({ to: "/inbox", replace: true });
  }
  const { needed } = await queryClient.fetchQuery({ ...setupQuery, staleTime: 0 });
  if (!needed) {
    throw redirect({ to: "/login", search: { next: "/setup" }, replace: true });
  }
}

/** No one can log in until the first account exists. */
export async function redirectIfSetupNeeded(): Promise<void> {
  const setup = await queryClient.fetchQuery({ ...setupQuery, retry: false, staleTime: 0 }).catch(() => null);
  if (setup?.needed) {
    throw redirect({ to: "/setup", replace: true });
  }
}
