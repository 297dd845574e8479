/** Widget entry point. Connects the chat engine to the browser and renders its state. */
import { render } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { newId } from "../../../files/prepare.js";
import { h } from "../../build/jsx.ts";
import { Engine } from "../chat/engine.ts";
import type { ChatState } from "../chat/state.ts";
import { INITIAL_STATE, unreadCount } from "../chat/state-machine.ts";
import { type ChatWidget, IDENTITY_KEY, type Launcher, VISITOR_KEY } from "../contract.ts";
import { followsInput, isTouchScreen, onInput } from "../ports/activity.ts";
import { createHttpClient, type Login } from "../ports/http-client.ts";
import { openSocket } from "../ports/socket.ts";
import { createBrowserStorage } from "../ports/storage.ts";
import { generateVisitorToken } from "../ports/visitor-token.ts";
import { onWake } from "../ports/wake-detection.ts";
import type { PostChatHost, PostChatPart } from "../post-chat/contract.ts";
import { addStyle } from "../style.ts";
import { App } from "./app.tsx";
import { isolateEvents } from "./event-isolation.ts";
import { createFilesLoader } from "./files-loader.ts";
import { interpolate } from "./format.ts";
import { createIdentityVerifier } from "./identity-verification.ts";
import { createButtonUpdater } from "./launcher-icon.ts";
import { lazyChunk } from "./lazy-chunk.ts";
import { trackOpenState, wasOpen } from "./open-state.ts";
import { createEventWatcher, emit } from "./public-events.ts";
import { chime } from "./sound.ts";
import { getBuiltInStrings, loadStrings } from "./strings.ts";
import { styles } from "./style.ts";
import type { Actions, Contact, PresetMessage } from "./view-props.ts";
import { isDifferentVisitor, toPageVisitor } from "./visitor-change.ts";

/** Filled in by the build. */
declare const POST_CHAT_HASH: string;

const INFO_TTL_MS = 60_000;
const INFO_RETRY_MS = 1_000;

export function start(launcher: Launcher): ChatWidget {
  const { options } = launcher;
  const api = new URL("api/v1/", launcher.src);
  const mount = createMount(launcher);
  const updateButton = createButtonUpdater(launcher);
  const emitChatEvents = createEventWatcher(launcher);
  let open = false;
  /** The element that had focus when the widget opened. */
  let opener: HTMLElement | null;
  let infoRequestedAt = 0;
  let frameId = 0;
  let lastUnread = 0;
  let strings = getBuiltInStrings(options.locale);
  let takesFocus = true;
  let previousToken: string | undefined;

  const storage = createBrowserStorage(syncFromStorage);
  const login: Login = {
    token: () => (options.visitor.token && !hasVisitorChanged() ? `${options.visitor.token}` : undefined),
  };
  // A customer who followed our link is answering that chat, however old it is.
  const canRollOver = (conversationId: string) => conversationId !== launcher.key?.conversationId;
  const engine = new Engine(
    {
      now: Date.now,
      random: Math.random,
      token: generateVisitorToken,
      after(ms, callback) {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      },
      openSocket: (id, events) => openSocket(api, id, canRollOver(id), events),
      server: createHttpClient(api, () => options.locale, login, canRollOver),
      storage,
    },
    (state) => {
      emitChatEvents(state);
      scheduleRender();
    },
  );
  let draft = storage.draft();
  /** Text prefilled by the host page. Not saved until the visitor edits it. */
  let prefilled = "";
  let typed: Contact = {};
  /** Replaced when the visitor changes, to remount the app and clear its fields. */
  let appKey = {};
  /** Set if the chat's owner may have logged out, or a new visitor arrived while its messages are still sending. */
  let isChatHidden = false;
  /** The new visitor's input, held while the previous chat is hidden. */
  let nextVisitor = emptyInput();
  let sound = storage.sound();

  let css = styles;
  const host: PostChatHost = {
    h,
    api,
    root: mount,
    redraw: scheduleRender,
    style(extraCss) {
      css += extraCss;
      addStyle(mount, css);
    },
    useLayoutEffect,
    useRef,
  };
  const files = createFilesLoader(launcher, host, saveChatOwner, sendPreset);
  const postChat = lazyChunk<PostChatPart>(`./after-${POST_CHAT_HASH}.js`, host);
  /** The messages as of the customer's last input. */
  let timelineAtInput: ChatState["timeline"] | undefined;
  const wasLoadedByInput = followsInput();
  // Before `isolateEvents`, which hides key presses from later listeners.
  onInput(() => {
    if (timelineAtInput !== engine.state.timeline) {
      timelineAtInput = engine.state.timeline;
      scheduleRender();
    }
  });
  const openState = options.page ? null : trackOpenState(() => open && act.close());

  const act: Actions = {
    send(text, urgent, contact) {
      // Pasted text can contain NUL, which the server rejects.
      const body = text.replace(/\0/g, "");
      takesFocus = true;
      if (isChatHidden) {
        nextVisitor.sent = [body, urgent, contact];
        return scheduleRender();
      }
      draft = "";
      storage.saveDraft("");
      saveChatOwner();
      const attachments = files.hand();
      if (body || attachments) {
        engine.dispatch({
          type: "submitted",
          clientId: newId(),
          body,
          urgent,
          files: attachments,
          visitor: contact,
        });
      }
    },
    sendPreset,
    give: (given) => engine.dispatch({ type: "contact_given", given }),
    readContact: () => engine.dispatch({ type: "contact_wanted" }),
    retry: (clientId) => engine.dispatch({ type: "retried", clientId }),
    typed(text) {
      if (isChatHidden) {
        nextVisitor.draft = text;
        return;
      }
      draft = text;
      storage.saveDraft(text);
      saveChatOwner();
      if (text) {
        engine.dispatch({ type: "typed" });
      }
    },
    markSeen() {
      // A reply that's seen isn't texted or emailed, so it takes input after the reply to show that someone is there.
      const { contact, timeline, historyUpTo } = engine.state;
      const isOnlyChannel = contact && !contact.answers_to && !contact.mails_to;
      const hasInputSince =
        timeline === timelineAtInput || (wasLoadedByInput && timeline.upTo <= (historyUpTo ?? 0));
      if (open && !document.hidden && (isOnlyChannel || hasInputSince || isTouchScreen())) {
        engine.dispatch({ type: "looked" });
      }
    },
    end: clearVisitor,
    close() {
      close(true);
      launcher.closed();
      opener?.focus({ preventScroll: true });
    },
    toggleSound() {
      sound = !sound;
      storage.saveSound(sound);
      if (sound) {
        chime();
      }
      scheduleRender();
    },
  };
  const verifyIdentity = createIdentityVerifier(api, login, act.readContact, scheduleRender);

  function sendPreset(message: PresetMessage): void {
    engine.dispatch({ type: "submitted", clientId: newId(), urgent: false, ...message });
  }

  /** Batches updates into one render per frame. */
  function scheduleRender(): void {
    if (frameId) {
      return;
    }
    frameId = requestAnimationFrame(renderNow);
    // Background tabs get no animation frames, but the unread count must still update.
    if (document.hidden) {
      renderNow();
    }
  }

  function renderNow(): void {
    cancelAnimationFrame(frameId);
    frameId = 0;
    if (!strings) {
      return;
    }
    if (isChatHidden) {
      reconcileVisitor();
    }
    const { state } = engine;
    const { rejected, timeline, historyUpTo, info } = state;
    if (rejected && rejected !== lastRejected) {
      lastRejected = rejected;
      draft = rejected.body;
      storage.saveDraft(draft);
    }
    // The server was unreachable when the widget opened and has recovered.
    if (state.unreachable && state.connection === "live") {
      refreshInfo();
    }
    files.sync(state, open && !isChatHidden);
    const count = isChatHidden ? 0 : unreadCount(state);
    if (sound && count > lastUnread && historyUpTo !== null && timeline.upTo > historyUpTo) {
      chime();
    }
    lastUnread = count;
    updateButton(
      open,
      open ? 0 : count,
      interpolate(strings.unread, `${count}`),
      state.presence?.agent ?? "",
    );
    void verifyIdentity(state);
    const visible = isChatHidden
      ? {
          state: { ...INITIAL_STATE, info, unreachable: state.unreachable, busy: hasVisitorChanged() },
          ...nextVisitor,
        }
      : { state, draft, typed, files };
    render(
      open ? (
        <App
          {...{ ...visible, options, strings, sound, takesFocus, act, postChat }}
          isFromLink={!!launcher.key}
          key={appKey}
        />
      ) : null,
      mount,
    );
  }
  let lastRejected: ChatState["rejected"] = null;

  function refreshInfo(): void {
    const fresh = Date.now() - infoRequestedAt < (engine.state.info ? INFO_TTL_MS : INFO_RETRY_MS);
    if (fresh) {
      return;
    }
    infoRequestedAt = Date.now();
    void engine.loadInfo();
  }

  /** A live connection reports closing time by itself. Without one, the widget has to ask. */
  function refreshAvailability(): void {
    if (open && !document.hidden && engine.state.connection !== "live") {
      refreshInfo();
    }
  }

  function close(byVisitor = false): void {
    if (open) {
      emit(launcher, "closed");
    }
    open = false;
    takesFocus = true;
    openState?.closed(byVisitor);
    renderNow();
  }

  /** Prefills the message field, unless the visitor has typed in it. */
  function prefill(message: unknown): void {
    if (typeof message !== "string" || (draft && draft !== prefilled)) {
      return;
    }
    draft = prefilled = message;
    takesFocus = true;
    appKey = {};
    renderNow();
  }

  /** Opens or closes the widget to match the previous page. */
  function restoreOpenState(): void {
    if (options.page) {
      return;
    }
    if (wasOpen()) {
      takesFocus = false;
      launcher.open?.();
    } else if (open) {
      act.close();
    }
  }

  /** Resyncs after a back/forward cache restore. The visitor may have chatted or logged out on other pages. */
  function handlePageShow({ persisted }: PageTransitionEvent): void {
    if (!persisted) {
      return;
    }
    if (engine.state.identity?.token === storage.load().identity?.token) {
      syncFromStorage();
    } else {
      resetSession();
    }
    draft = storage.draft();
    typed = {};
    appKey = {};
    if (!launcher.host.hidden) {
      engine.dispatch({ type: "resumed" });
    }
    engine.dispatch({ type: "woke" });
    restoreOpenState();
  }

  /** Removes all of the visitor's data from this device. */
  function clearVisitor(): void {
    storage.clear();
    resetSession();
  }

  /** Resets in-memory state, then picks up any chat the next visitor started in another tab. */
  function resetSession(): void {
    previousToken = engine.state.identity?.token;
    draft = "";
    typed = {};
    appKey = {};
    files.clear();
    engine.dispatch({ type: "left" });
    syncFromStorage();
  }

  /** Another tab's broadcast can arrive before its storage clear does, so don't restore the chat that just ended. */
  function syncFromStorage(): void {
    const { identity } = storage.load();
    if (engine.state.identity || (identity && identity.token !== previousToken)) {
      engine.restore("shared");
    }
  }

  /** Records the visitor identified by the host page as the owner of the stored chat. */
  function saveChatOwner(): void {
    storage.saveVisitor({ ...storage.visitor(), ...toPageVisitor(options.visitor) });
  }

  function hasVisitorChanged(): boolean {
    const { identity } = engine.state;
    if (nextVisitor.sent && isLoggedOut()) {
      return true;
    }
    return isDifferentVisitor(toPageVisitor(options.visitor), storage.visitor(), identity?.visitor ?? typed);
  }

  /** Also true until the host page identifies the visitor. An SMS link counts as proof of identity. */
  function isLoggedOut(): boolean {
    return !launcher.key && !!storage.visitor().sub && !toPageVisitor(options.visitor).sub;
  }

  /** The host page can identify a different visitor at any time. */
  function reconcileVisitor(): void {
    const { identity, outbox } = engine.state;
    // Finish sending the previous visitor's messages first.
    isChatHidden = hasVisitorChanged() ? outbox.some(({ phase }) => phase !== "refused") : isLoggedOut();
    if (isChatHidden) {
      return;
    }
    if (hasVisitorChanged()) {
      clearVisitor();
      const { sent } = nextVisitor;
      typed = nextVisitor.typed;
      act.typed(nextVisitor.draft);
      nextVisitor = emptyInput();
      if (sent) {
        act.send(...sent);
      }
    } else if (identity || draft || files.part?.hint()) {
      saveChatOwner();
    }
  }

  /** Loads the current locale's strings and rerenders. */
  async function applyLocale(): Promise<void> {
    const { locale } = options;
    const loaded = await loadStrings(locale);
    if (locale !== options.locale) {
      return;
    }
    if (strings !== loaded) {
      appKey = {};
    }
    strings = loaded;
    renderNow();
  }

  document.addEventListener("visibilitychange", scheduleRender);
  document.addEventListener("visibilitychange", refreshAvailability);
  setInterval(refreshAvailability, INFO_TTL_MS / 4);
  // Handle a reset in another tab.
  window.addEventListener("storage", ({ key, newValue }) => {
    if (key === IDENTITY_KEY && !engine.state.identity) {
      syncFromStorage();
    }
    if (newValue || (key && key !== VISITOR_KEY)) {
      return;
    }
    // The host page must identify the visitor again.
    options.visitor = {};
    resetSession();
  });
  // An open socket keeps the page out of the back/forward cache.
  window.addEventListener("pagehide", () => engine.dispatch({ type: "paused" }));
  window.addEventListener("pageshow", handlePageShow);
  isolateEvents(launcher.host);
  void applyLocale();
  onWake(() => engine.dispatch({ type: "woke" }));
  // The page may have hidden the widget while this was loading.
  if (launcher.host.hidden) {
    engine.dispatch({ type: "paused" });
  }
  engine.restore();
  if (launcher.key) {
    engine.dispatch({
      type: "restored",
      identity: { ...launcher.key, visitor: {}, asked: true },
      outbox: [],
    });
  }
  reconcileVisitor();
  // Skip if the visitor just clicked the button.
  if (!launcher.frame.querySelector("[aria-expanded=true]")) {
    restoreOpenState();
  }
  return {
    open(openOptions) {
      if (!open) {
        opener = document.activeElement as HTMLElement | null;
        if (takesFocus) {
          emit(launcher, "opened");
        }
      }
      open = true;
      if (!launcher.host.hidden) {
        openState?.opened();
      }
      renderNow();
      prefill(openOptions?.message);
      refreshInfo();
    },
    close,
    pause: () => engine.dispatch({ type: "paused" }),
    resume: () => engine.dispatch({ type: "resumed" }),
    update: () => {
      (mount.host as HTMLElement).dataset.theme = launcher.host.dataset.theme ?? "auto";
      reconcileVisitor();
      void applyLocale();
    },
    reset: clearVisitor,
  };
}

interface NextVisitorInput {
  draft: string;
  typed: Contact;
  sent?: Parameters<Actions["send"]>;
}

const emptyInput = (): NextVisitorInput => ({ draft: "", typed: {} });

/** Creates a separate shadow root, isolated from both page and button styles. */
function createMount({ frame, host }: Launcher): ShadowRoot {
  const container = document.createElement("div");
  container.dataset.theme = host.dataset.theme ?? "auto";
  frame.prepend(container);
  const root = container.attachShadow({ mode: "open" });
  addStyle(root, styles);
  return root;
}
