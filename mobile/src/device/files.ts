/** Holds unsent attachments. Pickers and recorders write to the cache, which the system may empty. */
import { File, Paths } from "expo-file-system";

/** iOS needs the extension to play a recording. */
const EXTENSIONS = { photo: "jpg", voice: "m4a" };

export interface SavedFile {
  id: string;
  kind: keyof typeof EXTENSIONS;
}

const locate = ({ id, kind }: SavedFile) => new File(Paths.document, `${id}.${EXTENSIONS[kind]}`);

export const saveFile = (file: SavedFile, cacheUri: string) => new File(cacheUri).move(locate(file));
export const readFile = (file: SavedFile) => locate(file).bytes();
export const fileUri = (file: SavedFile) => locate(file).uri;

export function deleteFile(file: SavedFile): void {
  if (locate(file).exists) {
    locate(file).delete();
  }
}
