/** The shared cache of server data. */
import { QueryClient } from "@tanstack/react-query";
import { NO_NETWORK, Problem } from "../api/problem.ts";

const RETRIES_MAX = 3;
const FRESH_FOR_MS = 5_000;

export const queries = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: FRESH_FOR_MS,
      retry: (failures, error) =>
        failures < RETRIES_MAX && Problem.is(error) && error.isPassing && error.code !== NO_NETWORK,
      networkMode: "always",
    },
    mutations: { networkMode: "always" },
  },
});
