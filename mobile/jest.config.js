const fakes = Object.entries(require("./test/fakes/modules.json"));

const project = (platform) => ({
  preset: `jest-expo/${platform}`,
  roots: ["<rootDir>/test"],
  testMatch: ["**/app.test.ts"],
  testEnvironment: "<rootDir>/test/environment.js",
  setupFilesAfterEnv: ["<rootDir>/test/setup.ts"],
  // The shared code lives in web/, but must use this app's packages.
  modulePaths: ["<rootDir>/node_modules"],
  moduleNameMapper: {
    // The path in tsconfig.json leads to its ES module.
    "^openapi-fetch$": require.resolve("openapi-fetch"),
    ...Object.fromEntries(fakes.map(([name, file]) => [`^${name}$`, `<rootDir>/test/fakes/${file}`])),
  },
});

module.exports = { projects: ["ios", "android"].map(project), maxWorkers: 2, testTimeout: 120_000 };
