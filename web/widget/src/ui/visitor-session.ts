/**
 * Decides whose chat this is, and hides it from anyone else, as on a shared device. The host page can identify a
 * different visitor at any time.
 */
import { newId } from "../../../files/prepare.js";
import type { Engine } from "../chat/engine.ts";
import type { ContactInput, PageVisitor } from "../chat/state.ts";
import { INITIAL_STATE } from "../chat/state-machine.ts";
import type { Launcher } from "../contract.ts";
import type { BrowserStorage } from "../ports/storage.ts";
import type { FilesLoader } from "./files-loader.ts";
import type { UnsentInput } from "./unsent-input.ts";
import { type Actions, type Contact, hasUnsavedContact, type ViewProps } from "./view-props.ts";
import { isDifferentVisitor, toPageVisitor } from "./visitor-change.ts";

type Page = Pick<Launcher, "options" | "key">;

interface HeldInput {
  draft: string;
  urgent: boolean;
  typed: Contact;
  sent?: Parameters<Actions["send"]>;
  /** Whoever the host page had identified while this was typed. */
  owner: PageVisitor;
}

const emptyInput = (): HeldInput => ({ draft: "", urgent: false, typed: {}, owner: {} });

export class VisitorSession {
  /** Set if the chat's owner may have logged out, or a new visitor arrived while its messages are still sending. */
  isChatHidden = false;
  /** The new visitor's input, held in memory while the previous chat is hidden. */
  #held = emptyInput();
  #endedToken: string | undefined;
  #page: Page;
  #engine: Engine;
  #storage: BrowserStorage;
  #input: UnsentInput;
  #files: FilesLoader;

  constructor(page: Page, engine: Engine, storage: BrowserStorage, input: UnsentInput, files: FilesLoader) {
    this.#page = page;
    this.#engine = engine;
    this.#storage = storage;
    this.#input = input;
    this.#files = files;
  }

  /** What the person at the screen may see. */
  view(): Pick<ViewProps, "state" | "draft" | "urgent" | "typed" | "files"> {
    const { state } = this.#engine;
    if (this.isChatHidden) {
      const { info, unreachable } = state;
      return {
        state: { ...INITIAL_STATE, info, unreachable, busy: this.hasVisitorChanged() },
        ...this.#held,
      };
    }
    const { draft, isUrgent, contact } = this.#input;
    return { state, draft, urgent: isUrgent, typed: contact, files: this.#files };
  }

  /** Returns false if the visitor has typed a message of their own. */
  prefill(message: string): boolean {
    if (!this.isChatHidden) {
      return this.#input.prefill(message);
    }
    this.#held.draft ||= message;
    this.#input.formKey = {};
    return this.#held.draft === message;
  }

  typeMessage(text: string): void {
    if (this.isChatHidden) {
      this.#held.draft = text;
      return;
    }
    this.#input.saveDraft(text);
    this.saveOwner();
    if (text) {
      this.#engine.dispatch({ type: "typed" });
    }
  }

  markUrgent(isUrgent: boolean): void {
    if (this.isChatHidden) {
      this.#held.urgent = isUrgent;
      return;
    }
    this.#input.saveUrgency(isUrgent);
    this.saveOwner();
  }

  typeContact(change: Contact): void {
    if (this.isChatHidden) {
      Object.assign(this.#held.typed, change);
      return;
    }
    this.#input.saveContact(change);
    this.saveOwner();
  }

  send(text: string, urgent: boolean, contact?: ContactInput): void {
    // Pasted text can contain NUL, which the server rejects.
    const body = text.replace(/\0/g, "");
    if (this.isChatHidden) {
      this.#held.sent = [body, urgent, contact];
      return;
    }

    this.#input.saveDraft("");
    this.#input.saveUrgency(false);
    if (contact) {
      this.#input.clearContact();
    }
    this.saveOwner();
    const files = this.#files.part?.hand();
    if (body || files) {
      this.#engine.dispatch({ type: "submitted", clientId: newId(), body, urgent, files, visitor: contact });
    }
  }

  /** Hides, shows, or hands over the chat, to match the visitor that the host page has identified. */
  reconcile(): void {
    const visitor = this.#pageVisitor();
    if (isDifferentVisitor(visitor, this.#held.owner, this.#held.typed)) {
      this.#held = emptyInput();
      this.#input.formKey = {};
    }
    this.#held.owner = visitor;

    const { identity, outbox } = this.#engine.state;
    const hasVisitorChanged = this.hasVisitorChanged();
    // The previous visitor's messages are sent before their chat is cleared.
    const isSending = outbox.some(({ phase }) => phase !== "refused");
    this.isChatHidden = hasVisitorChanged ? isSending : this.#isLoggedOut();
    if (this.isChatHidden) {
      return;
    }

    if (hasVisitorChanged) {
      return this.#handOver();
    }

    // The chat's owner is back, and whatever was typed meanwhile may be someone else's.
    this.#held = emptyInput();
    // Other tabs learn of a reset when the stored owner is removed.
    if (identity || Object.keys(visitor).length > 0) {
      this.saveOwner();
    }
  }

  hasVisitorChanged(): boolean {
    if (this.#held.sent && this.#isLoggedOut()) {
      return true;
    }
    const typed = { ...this.#input.contact, ...this.#engine.state.identity?.visitor };
    return isDifferentVisitor(this.#pageVisitor(), this.#storage.visitor(), typed);
  }

  /** Records the visitor identified by the host page as the owner of everything that's stored. */
  saveOwner(): void {
    this.#storage.saveVisitor({ ...this.#storage.visitor(), ...this.#pageVisitor() });
  }

  /** Removes all of the visitor's data from this device. */
  clear(): void {
    this.#storage.clear();
    this.forget();
  }

  /** Resets this tab's memory, then picks up any chat that the next visitor started in another tab. */
  forget(): void {
    this.#endedToken = this.#engine.state.identity?.token;
    this.#held = emptyInput();
    this.#input.forget();
    this.#files.part?.clear();
    this.#engine.dispatch({ type: "left" });
    this.syncFromStorage();
  }

  /** Another tab's broadcast can arrive before its storage clear does, so don't restore the chat that just ended. */
  syncFromStorage(): void {
    const { identity } = this.#storage.load();
    if (this.#engine.state.identity || (identity && identity.token !== this.#endedToken)) {
      this.#engine.restore("shared");
    }
  }

  /** After a back/forward cache restore, the visitor may have chatted or logged out on other pages. */
  reload(): void {
    const isSameChat = this.#engine.state.identity?.token === this.#storage.load().identity?.token;
    if (isSameChat) {
      this.syncFromStorage();
    } else {
      this.forget();
    }
    this.#input.reload();
  }

  #handOver(): void {
    const { draft, urgent, typed, sent } = this.#held;
    this.clear();

    if (hasUnsavedContact(typed)) {
      this.typeContact(typed);
    }
    this.typeMessage(draft);
    this.markUrgent(urgent);
    if (sent) {
      this.send(...sent);
    }
  }

  /** Also true until the host page identifies the visitor. An SMS link counts as proof of identity. */
  #isLoggedOut(): boolean {
    return !this.#page.key && !!this.#storage.visitor().sub && !this.#pageVisitor().sub;
  }

  #pageVisitor() {
    return toPageVisitor(this.#page.options.visitor);
  }
}
