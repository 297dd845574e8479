const path = require("node:path");
const { getDefaultConfig } = require("expo/metro-config");
const fakes = require("./test/fakes/modules.json");

const config = getDefaultConfig(__dirname);

// The shared code lives in web/, but must use this app's packages.
config.watchFolders = [path.join(__dirname, "../web")];
config.resolver.blockList = [...config.resolver.blockList, /[\\/]web[\\/]node_modules[\\/]/];
config.resolver.nodeModulesPaths = [path.join(__dirname, "node_modules")];

// The browser preview uses the tests' fakes in place of native modules.
config.resolver.resolveRequest = (context, name, platform) =>
  platform === "web" && name in fakes
    ? { type: "sourceFile", filePath: path.join(__dirname, "test/fakes", fakes[name]) }
    : context.resolveRequest(context, name, platform);

module.exports = config;
