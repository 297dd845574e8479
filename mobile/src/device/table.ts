import Storage from "expo-sqlite/kv-store";
import { useSyncExternalStore } from "react";

/** A map that is saved to SQLite on every change, so it survives the app being killed. */
export class Table<T> {
  /** Whether the last change exists only in memory, usually because the phone is full. */
  isUnsaved = false;
  #rows = new Map<string, T>();
  #listeners = new Set<() => void>();

  constructor(readonly prefix: string) {
    for (const key of Storage.getAllKeysSync()) {
      const json = key.startsWith(prefix) && Storage.getItemSync(key);
      if (json) {
        this.#rows.set(key.slice(prefix.length), JSON.parse(json));
      }
    }
  }

  /** Returns a new map after every change. */
  all = (): ReadonlyMap<string, T> => this.#rows;

  get(key: string): T | undefined {
    return this.#rows.get(key);
  }

  set(key: string, row: T): void {
    this.#rows = new Map(this.#rows).set(key, row);
    this.#save(() => Storage.setItemSync(this.prefix + key, JSON.stringify(row)));
  }

  remove(key: string): void {
    if (!this.#rows.has(key)) {
      return;
    }
    this.#rows = new Map(this.#rows);
    this.#rows.delete(key);
    this.#save(() => Storage.removeItemSync(this.prefix + key));
  }

  clear(): void {
    for (const key of this.#rows.keys()) {
      this.remove(key);
    }
  }

  /** Returns an unsubscribe function. */
  watch = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  #save(write: () => void): void {
    try {
      write();
      this.isUnsaved = false;
    } catch {
      this.isUnsaved = true;
    }
    for (const listener of this.#listeners) {
      listener();
    }
  }
}

export const useRows = <T>(table: Table<T>) => useSyncExternalStore(table.watch, table.all);

export const useRow = <T>(table: Table<T>, key: string) =>
  useSyncExternalStore(table.watch, () => table.get(key));
