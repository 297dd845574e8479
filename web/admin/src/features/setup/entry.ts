/** Setup is open until the first account exists, then limited to administrators. */
import { redirect } from "@tanstack/react-router";
import { api, the } from "../../api/client.ts";
import { queries } from "../../app/queries.ts";
import { meQuery } from "../../app/session.ts";
import { STEPS, type Step } from "./steps.ts";

export const setupQuery = {
  queryKey: ["setup"],
  queryFn: () => the(api.GET("/api/v1/setup")),
};

export function setupSearch(search: Record<string, unknown>): { step?: Step } {
  const step = STEPS.find((one) => one === search.step);
  return step ? { step } : {};
}

export async function enterSetup(): Promise<void> {
  const me = await queries.fetchQuery({ ...meQuery, retry: false }).catch(() => null);
  if (me?.role === "admin") return;
  if (me) throw redirect({ to: "/inbox", replace: true });
  const { needed } = await queries.fetchQuery({ ...setupQuery, staleTime: 0 });
  if (!needed) throw redirect({ to: "/login", search: { next: "/setup" }, replace: true });
}

/** No one can log in until the first account exists. */
export async function setUpFirst(): Promise<void> {
  const setup = await queries.fetchQuery({ ...setupQuery, retry: false, staleTime: 0 }).catch(() => null);
  if (setup?.needed) throw redirect({ to: "/setup", replace: true });
}
