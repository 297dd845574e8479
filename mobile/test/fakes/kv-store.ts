import { disk } from "./disk.ts";

export default {
  getAllKeysSync: () => Object.keys(disk.entries).sort(),
  getItemSync: (key: string) => disk.entries[key] ?? null,
  setItemSync: (key: string, value: string) => disk.write(key, value),
  removeItemSync: (key: string) => delete disk.entries[key],
};
