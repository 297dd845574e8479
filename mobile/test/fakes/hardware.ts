/** Jest's camera, microphone, speaker, and network monitor. The browser preview uses the browser's own. */
import { readFileSync } from "node:fs";
import { useState } from "react";
import { View } from "react-native";

const dataUrl = (path: string) => `data:;base64,${readFileSync(`${__dirname}/../../${path}`, "base64")}`;

export const PHOTO = dataUrl("assets/icon.png");
export const RECORDING = dataUrl("../crates/media/tests/recordings/chromium.m4a");

export const hardware = {
  isAllowed: true,
  photo: PHOTO,
  whilePicking: null as (() => Promise<void>) | null,
  played: [] as string[],
  networkListeners: new Set<(state: { isConnected: boolean }) => void>(),
};

const askPermission = async () => ({ granted: hardware.isAllowed });
async function pick() {
  await hardware.whilePicking?.();
  return { assets: [{ uri: hardware.photo, width: 1_024, height: 1_024 }] };
}

export const imagePicker = {
  requestCameraPermissionsAsync: askPermission,
  launchCameraAsync: pick,
  launchImageLibraryAsync: pick,
};

export const imageManipulator = {
  SaveFormat: { JPEG: "jpeg" },
  ImageManipulator: {
    manipulate: (uri: string) => ({
      renderAsync: async () => ({ saveAsync: async () => ({ uri }), release() {} }),
      release() {},
    }),
  },
};

export const camera = { CameraView: View, useCameraPermissions: () => [{ granted: hardware.isAllowed }] };

export const audio = {
  RecordingPresets: {},
  requestRecordingPermissionsAsync: askPermission,
  setAudioModeAsync: async () => {},
  useAudioRecorder: () =>
    useState(() => ({
      uri: RECORDING,
      prepareToRecordAsync: async () => {},
      record() {},
      stop: async () => {},
    }))[0],
  useAudioRecorderState: () => ({ durationMillis: 2_000 }),
  useAudioPlayer: (uri: string) => useState(() => ({ play: () => void hardware.played.push(uri) }))[0],
  useAudioPlayerStatus: () => ({ currentTime: 0 }),
};

export const networkMonitor = {
  addNetworkStateListener(listener: (state: { isConnected: boolean }) => void) {
    hardware.networkListeners.add(listener);
    return { remove: () => hardware.networkListeners.delete(listener) };
  },
};
