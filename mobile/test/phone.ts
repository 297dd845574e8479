/** Uses the app as its owner would. Each test gets a new phone and a new account. */
import { act, fireEvent, screen, waitFor } from "@testing-library/react-native";
import { renderRouter } from "expo-router/testing-library";
import { AppState, type AppStateStatus, Linking } from "react-native";
import { type Customer, type Deskbell, startDeskbell } from "./deskbell.ts";
import { disk } from "./fakes/disk.ts";
import { hardware, PHOTO } from "./fakes/hardware.ts";
import { notificationCenter } from "./fakes/notifications.ts";
import { abandonRequests, directFetch, network } from "./network.ts";

export let deskbell: Deskbell;
export let email: string;
export const openedUrls: string[] = [];
const appStateListeners = new Set<(state: AppStateStatus) => void>();

beforeAll(async () => {
  deskbell = await startDeskbell(directFetch);
  Linking.openURL = async (url) => void openedUrls.push(url);
  AppState.addEventListener = ((_: string, listener: (state: AppStateStatus) => void) => {
    appStateListeners.add(listener);
    return { remove: () => appStateListeners.delete(listener) };
  }) as unknown as typeof AppState.addEventListener;
});

afterAll(() => deskbell.stop());

beforeEach(async () => {
  abandonRequests();
  email = await deskbell.addAgent("Sam");

  Object.assign(disk, { entries: {}, isFull: false });
  Object.assign(network, { isUp: true, intercept: null });
  Object.assign(hardware, { isAllowed: true, photo: PHOTO, played: [], whilePicking: null });
  Object.assign(AppState, { currentState: "active" });
  for (const map of [notificationCenter.channels, notificationCenter.scheduled, notificationCenter.shown]) {
    map.clear();
  }
  notificationCenter.willAllow = true;
  openedUrls.length = 0;
});

export const see = (text: string | RegExp) => screen.findByText(text);
export const type = async (label: string, text: string) =>
  fireEvent.changeText(await screen.findByLabelText(label), text);
export const press = async (name: string | RegExp) =>
  fireEvent.press(await screen.findByRole("button", { name, disabled: false }));
export const expectDraft = (text: string) =>
  waitFor(() => expect(screen.getByLabelText("Reply")).toHaveDisplayValue(text));

/** Waits until `read` returns a match for `expected`. */
export const eventually = (read: () => unknown, expected: unknown) =>
  waitFor(async () => expect({ value: await read() }).toMatchObject({ value: expected }));

export const expectReplies = (customer: Customer, ...bodies: string[]) =>
  eventually(
    customer.replies,
    bodies.map((body) => ({ body })),
  );

export async function launch(): Promise<void> {
  // `renderRouter` would turn on fake timers.
  jest.spyOn(jest, "useFakeTimers").mockReturnValue(jest);
  await renderRouter("./src/app");
  jest.useRealTimers();
}

/** Kills the app and opens it again. Only the disk survives. */
export async function restart(whileClosed?: () => unknown): Promise<void> {
  await screen.unmount();
  abandonRequests();
  await whileClosed?.();
  await launch();
}

export async function submitLogin(
  as = email,
  address = deskbell.admin,
  password = deskbell.password,
): Promise<void> {
  await type("Server address", address);
  await type("Email", as);
  await type("Password", password);
  await press("Log in");
}

export async function logIn(): Promise<void> {
  await launch();
  await submitLogin();
  await see("Inbox");
}

export async function openChat(name: string): Promise<void> {
  // A row is replaced when it moves to another section.
  await waitFor(async () => {
    if (!screen.queryByLabelText("Reply")) {
      await fireEvent.press(screen.getByText(name));
    }
    screen.getByLabelText("Reply");
  });
}

/** Logs in and opens a new chat. Names must be unique, because tests share the server. */
export async function chatWith(name: string, details?: object): Promise<Customer> {
  // The inbox shows only its first rows in Jest.
  const { conversations } = await deskbell.asAdmin<{ conversations: { id: string; status: string }[] }>(
    "GET",
    "conversations",
  );
  for (const { id, status } of conversations) {
    if (status !== "closed") {
      await deskbell.asAdmin("POST", `conversations/${id}/close`);
    }
  }
  const customer = await deskbell.startChat(name, `${name}'s sink drips`, details);
  await logIn();
  await openChat(name);
  await waitFor(async () => expect((await customer.details()).seen_by_agent).toBeGreaterThan(0));
  return customer;
}

export async function reply(text: string): Promise<void> {
  await type("Reply", text);
  await press("Send");
}

export const setOnline = (isConnected: boolean) =>
  act(() => {
    network.isUp = isConnected;
    if (!isConnected) {
      for (const socket of network.sockets) {
        socket.terminate();
      }
    }
    for (const listener of hardware.networkListeners) {
      listener({ isConnected });
    }
  });

export const setAppState = (currentState: AppStateStatus) =>
  act(() => {
    Object.assign(AppState, { currentState });
    for (const listener of appStateListeners) {
      listener(currentState);
    }
  });
