/** The shared cache of server data. */

import { NO_NETWORK, Problem } from "@deskbell/core/api/problem.ts";
import { QueryClient } from "@tanstack/react-query";

const MAX_RETRIES = 3;
const STALE_TIME_MS = 5_000;

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: STALE_TIME_MS,
      retry: (failures, error) =>
        failures < MAX_RETRIES && Problem.is(error) && error.isTransient && error.code !== NO_NETWORK,
      networkMode: "always",
    },
    mutations: { networkMode: "always" },
  },
});
