/** What the visitor has typed but not sent. It follows them from page to page, but their consent never does. */
import type { ChatState } from "../chat/state.ts";
import type { BrowserStorage } from "../ports/storage.ts";
import type { Contact } from "./view-props.ts";

export class UnsentInput {
  draft = "";
  isUrgent = false;
  contact: Contact = {};
  /** The fields are uncontrolled, so they show outside changes only when a new key remounts them. */
  formKey = {};
  /** Text from the host page. Not saved until the visitor edits it. */
  #prefilled = "";
  #lastRejected: ChatState["rejected"] = null;
  #storage: BrowserStorage;

  constructor(storage: BrowserStorage) {
    this.#storage = storage;
    this.reload();
  }

  saveDraft(text: string): void {
    this.draft = text;
    this.#storage.saveDraft(text);
  }

  saveUrgency(isUrgent: boolean): void {
    this.isUrgent = isUrgent;
    this.#storage.saveDraftUrgency(isUrgent);
  }

  /** Changes the object in place, since the form reads it between renders. */
  saveContact(change: Contact): void {
    this.#storage.saveContactDraft(Object.assign(this.contact, change));
  }

  clearContact(): void {
    this.contact = {};
    this.#storage.saveContactDraft(null);
  }

  /** Returns false, and changes nothing, if the visitor has typed a message of their own. */
  prefill(message: string): boolean {
    if (this.draft && this.draft !== this.#prefilled) {
      return false;
    }
    this.draft = this.#prefilled = message;
    this.formKey = {};
    return true;
  }

  /** Returns a first message that the server rejected to the form, once. */
  takeBack({ rejected }: ChatState): void {
    if (rejected && rejected !== this.#lastRejected) {
      this.#lastRejected = rejected;
      this.saveDraft(rejected.body);
    }
  }

  /** Picks up what the visitor typed on other pages. */
  reload(): void {
    this.draft = this.#storage.draft();
    this.isUrgent = this.#storage.isDraftUrgent();
    this.contact = this.#storage.contactDraft();
    this.formKey = {};
  }

  /** Leaves storage alone, since it may already belong to the next visitor. */
  forget(): void {
    this.draft = "";
    this.isUrgent = false;
    this.contact = {};
    this.formKey = {};
  }
}
