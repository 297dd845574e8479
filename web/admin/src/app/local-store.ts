/**
 * A typed map kept in localStorage. Each entry has its own key, so tabs don't overwrite each other. Errors from full
 * or blocked storage are ignored.
 */
export class LocalStore<T> {
  /** `decode` converts a stored value to an entry, or returns `null` if it's invalid. */
  constructor(
    readonly prefix: string,
    readonly decode: (value: unknown) => T | null,
  ) {}

  all(): ReadonlyMap<string, T> {
    const entries = new Map<string, T>();
    try {
      for (const [key, text] of Object.entries<string>(localStorage)) {
        const entry = key.startsWith(this.prefix) ? this.#parse(text) : null;
        if (entry) {
          entries.set(this.#nameOf(key), entry);
        }
      }
    } catch {}
    return entries;
  }

  set(name: string, entry: T): void {
    try {
      localStorage.setItem(this.prefix + name, JSON.stringify(entry));
    } catch {}
  }

  remove(name: string): void {
    try {
      localStorage.removeItem(this.prefix + name);
    } catch {}
  }

  /** Reports changes made by other tabs. Returns an unsubscribe function. */
  subscribe(onChange: (name: string, entry: T | null) => void): () => void {
    const listener = ({ key, newValue }: StorageEvent) => {
      if (key?.startsWith(this.prefix)) {
        onChange(this.#nameOf(key), this.#parse(newValue));
      }
    };
    addEventListener("storage", listener);
    return () => removeEventListener("storage", listener);
  }

  #nameOf(key: string): string {
    return key.slice(this.prefix.length);
  }

  #parse(text: string | null): T | null {
    try {
      return this.decode(JSON.parse(text ?? "null"));
    } catch {
      return null;
    }
  }
}
