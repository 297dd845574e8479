/** The phone's storage. In the browser preview, it survives a reload. */
export const disk = {
  isFull: false,
  entries: (typeof document === "undefined" ? {} : localStorage) as Record<string, string>,
  write(key: string, value: string): void {
    if (this.isFull) {
      throw new Error("database or disk is full");
    }
    this.entries[key] = value;
  },
};
