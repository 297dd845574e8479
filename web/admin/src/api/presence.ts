/**
 * Changes to account access require a recent login. A rejected request waits here until the user confirms their
 * identity, and is then retried.
 */
import { useState, useSyncExternalStore } from "react";

export interface Question {
  answer: (shown: boolean) => void;
}

/** A mounted component that can show the prompt. The most recent host is the topmost. */
interface Host {
  look: () => void;
}

let question: Question | null = null;
let asking: Promise<boolean> | null = null;
const hosts: Host[] = [];

/** Resolves to whether the user confirmed their identity, or false if no host is mounted. */
export function askWhoIsThere(): Promise<boolean> {
  if (hosts.length === 0) return Promise.resolve(false);
  asking ??= new Promise((resolve) => {
    const answer = (shown: boolean) => {
      asking = null;
      put(null);
      resolve(shown);
    };
    put({ answer });
  });
  return asking;
}

/** Registers a host, and returns the pending request if that host is the topmost. */
export function useQuestion(): Question | null {
  const [host] = useState<Host>(() => ({ look: () => {} }));
  const [subscribe] = useState(() => (look: () => void) => {
    host.look = look;
    hosts.push(host);
    return () => {
      // Unmounting the active host cancels the request.
      if (hosts.at(-1) === host) question?.answer(false);
      hosts.splice(hosts.indexOf(host), 1);
    };
  });
  return useSyncExternalStore(subscribe, () => (hosts.at(-1) === host ? question : null));
}

function put(next: Question | null): void {
  question = next;
  for (const { look } of hosts) look();
}
