/**
 * Changes to account access require a recent login. A rejected request waits here until the user confirms their
 * identity, and is then retried.
 */
import { useState, useSyncExternalStore } from "react";

export interface ReauthRequest {
  settle: (confirmed: boolean) => void;
}

/** A mounted component that can show the prompt. The most recent host is the topmost. */
interface Host {
  notify: () => void;
}

let current: ReauthRequest | null = null;
let pending: Promise<boolean> | null = null;
const hosts: Host[] = [];

/** Resolves to whether the user confirmed their identity, or false if no host is mounted. */
export function requestReauth(): Promise<boolean> {
  if (hosts.length === 0) {
    return Promise.resolve(false);
  }
  pending ??= new Promise((resolve) => {
    const settle = (confirmed: boolean) => {
      pending = null;
      setCurrent(null);
      resolve(confirmed);
    };
    setCurrent({ settle });
  });
  return pending;
}

/** Registers a host, and returns the pending request if that host is the topmost. */
export function useReauthRequest(): ReauthRequest | null {
  const [host] = useState<Host>(() => ({ notify: () => {} }));
  const [subscribe] = useState(() => (notify: () => void) => {
    host.notify = notify;
    hosts.push(host);
    return () => {
      // Unmounting the active host cancels the request.
      if (hosts.at(-1) === host) {
        current?.settle(false);
      }
      hosts.splice(hosts.indexOf(host), 1);
    };
  });
  return useSyncExternalStore(subscribe, () => (hosts.at(-1) === host ? current : null));
}

function setCurrent(next: ReauthRequest | null): void {
  current = next;
  for (const { notify } of hosts) {
    notify();
  }
}
