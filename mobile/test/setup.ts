import { configure } from "@testing-library/react-native";
import "./network.ts";

jest.mock("expo-audio", () => require("./fakes/hardware.ts").audio);
jest.mock("expo-camera", () => require("./fakes/hardware.ts").camera);
jest.mock("expo-crypto", () => require("node:crypto"));
jest.mock("expo-image-manipulator", () => require("./fakes/hardware.ts").imageManipulator);
jest.mock("expo-image-picker", () => require("./fakes/hardware.ts").imagePicker);
jest.mock("expo-keep-awake", () => ({ useKeepAwake() {} }));
jest.mock("expo-network", () => require("./fakes/hardware.ts").networkMonitor);

configure({ asyncUtilTimeout: 30_000 });

// A real server sends updates at any time, so they can't be wrapped in `act`.
const logError = console.error;
console.error = (...args) => String(args[0]).includes("act(") || logError(...args);
