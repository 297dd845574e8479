import { unwrap } from "@deskbell/core/api/client.ts";
import { Problem } from "@deskbell/core/api/problem.ts";
import { loadCookies, saveCookies } from "../device/cookies.ts";
import { UserError } from "../device/errors.ts";
import { parseAddress } from "./address.ts";
import { Server } from "./server.ts";

export interface Account {
  origin: string;
  userId: string;
  email: string;
  name: string;
}

export interface Credentials {
  address: string;
  email: string;
  password: string;
  /** Required after a `code_required` error. */
  code: string;
}

/** Matches the session cookie, and the one that gives a known phone its own login rate limit. */
const COOKIE = /(?<=^|, ?)(?:__Host-)?deskbell(?:-known-\w+)?=[^;]+/g;

/** Saves the session's cookies. Throws a `Problem` or `UserError`. */
export async function logIn({ address, email, password, code }: Credentials): Promise<Account> {
  const origin = parseAddress(address);
  await checkAddress(origin);
  if (!email.trim() || !password) {
    throw new UserError("Enter your email and password.");
  }

  const { response } = await new Server(origin, loadCookies(origin)).api.POST("/api/v1/session", {
    body: { email: email.trim(), password, ...(code.trim() && { code: code.trim() }) },
  });
  const cookies = response.headers.get("Set-Cookie")?.match(COOKIE)?.join("; ") ?? "";

  const server = new Server(origin, cookies);
  const me = await unwrap(server.api.GET("/api/v1/me"));
  saveCookies(origin, cookies);
  return { origin, userId: me.id, email: me.email, name: me.name };
}

/** Keeps the password from being sent to a mistyped address. */
async function checkAddress(origin: string): Promise<void> {
  const error = await new Server(origin, "").api.GET("/api/v1/me").catch((error: unknown) => error);
  const { host } = new URL(origin);
  if (Problem.is(error, "unauthorized")) {
    return;
  }
  if (Problem.is(error, "unreachable")) {
    throw new UserError(`Couldn't reach ${host}. Check the address and your connection.`);
  }
  if (Problem.is(error) && error.isTransient) {
    throw error;
  }
  throw new UserError(
    `${host} isn't a Deskbell admin panel. Enter the address where you log in on a computer.`,
  );
}
