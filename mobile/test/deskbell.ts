/** Runs a real Deskbell with its simulators, and plays the customers and teammates. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Schemas } from "@deskbell/api-client/admin";

export interface ExpoPush {
  path: string;
  content_type: string;
  authorization: string;
  messages: [
    { to: string; title: string; body: string; data: Record<string, unknown> } & Record<string, unknown>,
  ];
}

export type Deskbell = Awaited<ReturnType<typeof startDeskbell>>;
export type Customer = Awaited<ReturnType<Deskbell["startChat"]>>;

export async function startDeskbell(send = fetch) {
  const child = spawn(process.env.DESKBELL_HARNESS ?? "../target/debug/deskbell-harness", {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const [line] = await once(createInterface({ input: child.stdout }), "line");
  const config: Record<"chat" | "admin" | "twilio" | "owner" | "email" | "password", string> =
    JSON.parse(line);

  const client =
    (base: string, headers: object = {}) =>
    async <T = unknown>(method: string, path: string, body?: object): Promise<T> => {
      const init = { method, headers: { "Content-Type": "application/json", ...headers } };
      const response = await send(base + path, { ...init, ...(body && { body: JSON.stringify(body) }) });
      const text = await response.text();
      if (!response.ok) {
        throw new Error(`${method} ${path} returned ${response.status} ${text}`);
      }
      return text && JSON.parse(text);
    };

  const logIn = async (email: string) => {
    const body = JSON.stringify({ email, password: config.password });
    const { headers } = await send(`${config.admin}/api/v1/session`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body,
    });
    return client(`${config.admin}/api/v1/`, {
      Cookie: headers
        .getSetCookie()
        .map((cookie) => cookie.split(";")[0])
        .join("; "),
    });
  };

  const admin = await logIn(config.email);
  const simulator = client(`${config.twilio}/control/`);
  const message = (body: string) => ({ client_message_id: randomUUID(), body });

  return {
    ...config,
    asAdmin: admin,
    logIn,
    /** Adds an agent who receives the owner's notifications. Returns their email. */
    async addAgent(name: string): Promise<string> {
      const email = `${randomUUID()}@example.com`;
      const { id } = await admin<{ id: string }>("POST", "users", {
        name,
        email,
        role: "agent",
        password: config.password,
      });
      const { recipients } = await admin<{ recipients: { id: string }[] }>("GET", "notifications/recipients");
      await admin("PATCH", `notifications/recipients/${recipients[0]?.id}`, { user_id: id });
      return email;
    },
    /** Adds a phone to the Expo simulator. */
    async addPhone(behavior: object = {}) {
      const name = randomUUID();
      const { token } = await simulator<{ token: string }>("PUT", `expo/${name}`, behavior);
      return {
        token,
        pushes: async () => (await simulator<{ pushes: ExpoPush[] }>("GET", `expo/${name}`)).pushes,
      };
    },
    async startChat(name: string, body: string, details: object = {}) {
      const { conversation_id: id, visitor_token: token } = await client(config.chat)<
        Record<"conversation_id" | "visitor_token", string>
      >("POST", "/api/v1/conversations", { name, ...message(body), ...details });

      const url = `${config.chat}/api/v1/conversations/${id}/`;
      const headers = { Authorization: `Bearer ${token}` };
      const chat = client(url, headers);

      return {
        id,
        write: (body: string) => chat("POST", "messages", message(body)),
        async sendFile(kind: "photo" | "voice", bytes: Uint8Array<ArrayBuffer>) {
          const file = { id: randomUUID(), kind };
          await chat("POST", "messages", { ...message(""), files: [file] });
          await send(`${url}files/${file.id}`, { method: "PUT", headers, body: bytes });
        },
        /** The replies that the customer can see. */
        async replies() {
          const { messages } = await chat<Schemas["Messages"]>("GET", "messages");
          return messages.filter(({ author, automatic }) => author === "agent" && !automatic);
        },
        details: () => admin<Schemas["Conversation"]>("GET", `conversations/${id}`),
        replyAsAdmin: (body: string) => admin("POST", `conversations/${id}/messages`, message(body)),
      };
    },
    async stop(): Promise<void> {
      child.stdin.end();
      await once(child, "exit");
    },
  };
}
