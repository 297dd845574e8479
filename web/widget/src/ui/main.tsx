/** Widget entry point. Connects the chat engine to the browser and renders its state. */
import { render } from "preact";
import { newId } from "../../../files/prepare.js";
import { Engine } from "../chat/engine.ts";
import { unreadCount } from "../chat/state-machine.ts";
import type { ChatWidget, Launcher } from "../contract.ts";
import { createBrowserPorts } from "../ports/browser-ports.ts";
import type { Login } from "../ports/http-client.ts";
import { createBrowserStorage } from "../ports/storage.ts";
import type { PostChatPart } from "../post-chat/contract.ts";
import { App } from "./app.tsx";
import { isolateEvents } from "./event-isolation.ts";
import { createFilesLoader } from "./files-loader.ts";
import { interpolate } from "./format.ts";
import { createIdentityVerifier } from "./identity-verification.ts";
import { createInfoRefresher } from "./info-refresh.ts";
import { createButtonUpdater } from "./launcher-icon.ts";
import { lazyChunk } from "./lazy-chunk.ts";
import { followPage } from "./page-events.ts";
import { Panel } from "./panel.ts";
import { createEventWatcher } from "./public-events.ts";
import { createReadReceipts } from "./read-receipts.ts";
import { createRenderer } from "./render-scheduler.ts";
import { applyTheme, createHost } from "./shadow-root.ts";
import { ReplySound } from "./sound.ts";
import { getBuiltInStrings, loadStrings } from "./strings.ts";
import { UnsentInput } from "./unsent-input.ts";
import type { Actions } from "./view-props.ts";
import { VisitorSession } from "./visitor-session.ts";

/** Filled in by the build. */
declare const POST_CHAT_HASH: string;

export function start(launcher: Launcher): ChatWidget {
  const { options } = launcher;
  const api = new URL("api/v1/", launcher.src);
  const renderer = createRenderer(draw);
  let strings = getBuiltInStrings(options.locale);

  // The chat.
  const storage = createBrowserStorage(() => session.syncFromStorage());
  const login: Login = {
    token: () =>
      options.visitor.token && !session.hasVisitorChanged() ? `${options.visitor.token}` : undefined,
  };
  const emitChatEvents = createEventWatcher(launcher);
  const engine = new Engine(createBrowserPorts(launcher, api, login, storage), (state) => {
    emitChatEvents(state);
    renderer.soon();
  });
  const readContact = () => engine.dispatch({ type: "contact_wanted" });
  const verifyIdentity = createIdentityVerifier(api, login, readContact, renderer.soon);

  // The screen.
  const host = createHost(launcher, api, renderer.soon);
  const panel = new Panel(launcher, renderer.now);
  const sound = new ReplySound(storage);
  const updateButton = createButtonUpdater(launcher);
  const refreshInfo = createInfoRefresher(engine, () => panel.isOpen);
  const postChat = lazyChunk<PostChatPart>(`./after-${POST_CHAT_HASH}.js`, host);

  // The visitor.
  const input = new UnsentInput(storage);
  const files = createFilesLoader(launcher, host, () => session.saveOwner());
  const session: VisitorSession = new VisitorSession(launcher, engine, storage, input, files);

  const act: Actions = {
    send(...message) {
      panel.takesFocus = true;
      session.send(...message);
      renderer.soon();
    },
    sendPreset: (message) =>
      engine.dispatch({ type: "submitted", clientId: newId(), urgent: false, ...message }),
    give(given) {
      input.clearContact();
      engine.dispatch({ type: "contact_given", given });
    },
    readContact,
    retry: (clientId) => engine.dispatch({ type: "retried", clientId }),
    typed: (text) => session.typeMessage(text),
    markUrgent(isUrgent) {
      session.markUrgent(isUrgent);
      renderer.now();
    },
    typedContact: (change) => session.typeContact(change),
    markSeen: createReadReceipts(engine, renderer.soon),
    end: () => session.clear(),
    close: () => panel.minimize(),
    toggleSound() {
      sound.toggle();
      renderer.soon();
    },
  };

  function draw(): void {
    if (!strings) {
      return;
    }
    if (session.isChatHidden) {
      session.reconcile();
    }

    const { state } = engine;
    const { isOpen, takesFocus } = panel;
    input.takeBack(state);
    files.sync(state, isOpen && !session.isChatHidden);
    void verifyIdentity(state);
    const hasRecovered = state.unreachable && state.connection === "live";
    if (hasRecovered) {
      refreshInfo();
    }

    const view = session.view();
    const unread = unreadCount(view.state);
    sound.sync(state, unread);
    updateButton(
      isOpen,
      isOpen ? 0 : unread,
      interpolate(strings.unread, `${unread}`),
      state.presence?.agent ?? "",
    );

    const props = { ...view, options, strings, takesFocus, act, postChat };
    const app = <App {...props} sound={sound.isOn} isFromLink={!!launcher.key} key={input.formKey} />;
    render(isOpen ? app : null, host.root);
  }

  async function applyLocale(): Promise<void> {
    const { locale } = options;
    const loaded = await loadStrings(locale);
    if (locale !== options.locale) {
      return;
    }
    if (strings !== loaded) {
      input.formKey = {};
    }
    strings = loaded;
    renderer.now();
  }

  followPage(launcher, engine, session, panel);
  // After `createReadReceipts`, since this hides key presses from later listeners.
  isolateEvents(launcher.host);
  void applyLocale();

  resumeChat(launcher, engine);
  session.reconcile();
  const wasJustClicked = launcher.frame.querySelector("[aria-expanded=true]");
  if (!wasJustClicked) {
    panel.restore();
  }

  return {
    open(openOptions) {
      panel.open();
      const message = openOptions?.message;
      if (typeof message === "string" && session.prefill(message)) {
        panel.takesFocus = true;
        renderer.now();
      }
      refreshInfo();
    },
    close: () => panel.close(),
    pause: () => engine.dispatch({ type: "paused" }),
    resume: () => engine.dispatch({ type: "resumed" }),
    update() {
      applyTheme(launcher, host.root);
      session.reconcile();
      void applyLocale();
    },
    reset: act.end,
  };
}

/** Loads the chat from an earlier page, or the one that the customer's link opens. */
function resumeChat({ host, key }: Launcher, engine: Engine): void {
  // The page may have hidden the widget while this was loading.
  if (host.hidden) {
    engine.dispatch({ type: "paused" });
  }
  engine.restore();
  if (key) {
    engine.dispatch({ type: "restored", identity: { ...key, visitor: {}, asked: true }, outbox: [] });
  }
}
