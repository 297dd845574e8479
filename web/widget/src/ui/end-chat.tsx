/** Removes the chat from this device, once everything in it has been sent. */
import { useState } from "preact/hooks";
import type { ViewProps } from "./view-props.ts";

export function EndChat({ state, strings, files, act }: ViewProps) {
  const [isConfirming, setIsConfirming] = useState(false);
  const hasUnsentMessage = state.outbox.length > 0;
  const isSending = hasUnsentMessage || files?.part?.isUploading();

  return (
    <>
      <button
        type="button"
        class="link leave"
        aria-disabled={hasUnsentMessage}
        aria-expanded={isConfirming}
        onClick={() => setIsConfirming(!isConfirming && !hasUnsentMessage)}
      >
        {strings.end}
      </button>
      {/* Placed away from "End chat" so a double tap can't confirm. */}
      {isConfirming && (
        <p class="sure" role="status">
          {isSending ? strings.busy : strings.endSure}
          {!isSending && (
            <button type="button" class="primary" onClick={act.end}>
              {strings.remove}
            </button>
          )}
        </p>
      )}
    </>
  );
}
