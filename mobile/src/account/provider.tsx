/** Tracks who is logged in, across restarts. */
import { createContext, type ReactNode, use, useState } from "react";
import { Table, useRow } from "../device/table.ts";
import type { Account } from "./log-in.ts";

/** The latest account. It outlives its session to fill in the login form. */
export interface Login {
  account: Account;
  status: "active" | "expired" | "ended";
}

const Context = createContext<{ login: Login | undefined; setLogin(login: Login): void } | null>(null);

export function LoginProvider({ children }: { children: ReactNode }) {
  const [table] = useState(() => new Table<Login>("login:"));
  const [setLogin] = useState(() => (login: Login) => table.set("latest", login));
  return <Context value={{ login: useRow(table, "latest"), setLogin }}>{children}</Context>;
}

export function useLogin() {
  const context = use(Context);
  if (!context) {
    throw new Error("useLogin must be used within LoginProvider");
  }
  return context;
}
