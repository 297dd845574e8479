import { ImageManipulator, SaveFormat } from "expo-image-manipulator";
import * as ImagePicker from "expo-image-picker";
import { PermissionDenied } from "./errors.ts";

/** The largest size that the server keeps. */
const SIDE_MAX = 2_048;

/** Returns the URIs of up to `limit` JPEG files in the cache. */
export async function pickPhotos(source: "camera" | "library", limit: number): Promise<string[]> {
  if (source === "camera" && !(await ImagePicker.requestCameraPermissionsAsync()).granted) {
    throw new PermissionDenied("camera");
  }
  const { assets } = await (source === "camera"
    ? ImagePicker.launchCameraAsync()
    : ImagePicker.launchImageLibraryAsync({ allowsMultipleSelection: true, selectionLimit: limit }));
  const uris = [];
  // One at a time, because a decoded photo can take 200 MB.
  for (const photo of assets?.slice(0, limit) ?? []) {
    uris.push(await toJpeg(photo));
  }
  return uris;
}

/** Also converts HEIC, which the server may not support. */
async function toJpeg({ uri, width, height }: ImagePicker.ImagePickerAsset): Promise<string> {
  const context = ImageManipulator.manipulate(uri);
  if (Math.max(width, height) > SIDE_MAX) {
    context.resize(width > height ? { width: SIDE_MAX } : { height: SIDE_MAX });
  }
  const image = await context.renderAsync();
  try {
    return (await image.saveAsync({ format: SaveFormat.JPEG, compress: 0.8 })).uri;
  } finally {
    image.release();
    context.release();
  }
}
