import { disk } from "./disk.ts";

export const AFTER_FIRST_UNLOCK_THIS_DEVICE_ONLY = 1;
export const getItem = (key: string) => disk.entries[`secure/${key}`] ?? null;
export const setItem = (key: string, value: string) => disk.write(`secure/${key}`, value);
