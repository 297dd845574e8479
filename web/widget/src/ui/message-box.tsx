/** Wraps the message field with the attachment buttons, urgent checkbox, and Send button. */

import type { ComponentChildren, TargetedEvent } from "preact";
import { canRecord } from "../../../files/record.js";
import { isAwaitingHelp } from "../chat/emergency.ts";
import { Icon } from "./icons.tsx";
import { EmergencyLink } from "./status-notices.tsx";
import { offersEmergency } from "./urgent-offer.tsx";
import type { ViewProps } from "./view-props.ts";
import { urgentStatus } from "./view-props.ts";

const HEIGHT_MAX_PX = 140;

/** Fits the field's height to its content. */
export function autoResize(field: HTMLTextAreaElement): void {
  field.style.height = "auto";
  field.style.height = `${Math.min(HEIGHT_MAX_PX, field.scrollHeight)}px`;
}

/** Enter sends. With Shift or on a touch keyboard, it inserts a newline. */
export const onEnter = (send: (event: Event) => void) => (event: KeyboardEvent) => {
  if (event.key === "Enter" && !event.shiftKey && !matchMedia("(pointer: coarse)").matches) {
    send(event);
  }
};

/** On a phone, Send appears where the chat button was. */
const ignoreSecondTap = (event: MouseEvent) => event.detail > 1 && event.preventDefault();

interface Props extends ViewProps {
  /** Disables Send when there's nothing to send. */
  idle?: boolean;
  /** The message field. */
  children: ComponentChildren;
}

export function MessageBox({ state, strings, files, urgent, act, idle, children }: Props) {
  const { info } = state;
  const isAlreadyUrgent = isAwaitingHelp(state) && !state.presence?.claimed;
  // The emergency button takes the checkbox's place. A box that the customer has checked stays.
  const isCheckboxUseful = !isAlreadyUrgent && !offersEmergency(state);
  const showsCheckbox = info?.urgent_allowed && (urgent || isCheckboxUseful);

  const toggleUrgent = ({ currentTarget }: TargetedEvent<HTMLInputElement>) => {
    act.markUrgent(!urgent);
    // After a tap, refocus the field so the phone's keyboard stays open.
    if (!currentTarget.matches(":focus-visible")) {
      currentTarget.form?.querySelector("textarea")?.focus();
    }
  };

  return (
    <>
      <p class="hint" role="status">
        {urgent && urgentStatus({ info, presence: null }, strings)}{" "}
        {urgent && <EmergencyLink {...{ info, strings }} />}
      </p>
      <div class="box">
        {files?.part?.tray()}
        {children}
        {info?.files_allowed && files && (
          <>
            <button
              type="button"
              class="icon"
              disabled={!files.part}
              aria-label={strings.attach}
              onClick={files.choose}
            >
              <Icon name="camera" />
            </button>
            {canRecord() && (
              <button
                type="button"
                class="icon"
                disabled={!files.part}
                aria-label={strings.voice}
                onClick={files.record}
              >
                <Icon name="microphone" />
              </button>
            )}
          </>
        )}
        {showsCheckbox && (
          <label>
            <input type="checkbox" name="urgent" checked={urgent} onChange={toggleUrgent} />
            {strings.urgent}
          </label>
        )}
        <button type="submit" class="primary" aria-disabled={idle} onClick={ignoreSecondTap}>
          {strings.send}
        </button>
      </div>
    </>
  );
}
