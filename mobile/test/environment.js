// Saves Node's network classes, which jest-expo replaces with stubs.
const base = require(require("jest-expo/jest-preset").testEnvironment);

module.exports = class extends (base.default ?? base) {
  async setup() {
    await super.setup();
    this.global.nodeNetwork = {
      fetch,
      Request,
      Response,
      Headers,
      AbortController,
      AbortSignal,
      WebSocket: require("ws"),
    };
  }
};
