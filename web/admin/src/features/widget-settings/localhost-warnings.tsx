/** Warnings for public-facing URLs that point to localhost. */

import { OperatorDetails } from "../../ui/disclosure.tsx";
import { Notice } from "../../ui/notice.tsx";
import { isLocalhost } from "./origins.ts";

export function LocalSnippetWarning() {
  return (
    <LocalhostWarning subject="This snippet works" setting="PUBLIC_CHAT_URL" audience="your customers" />
  );
}

export function LocalPageWarning() {
  return (
    <LocalhostWarning
      subject="The link and QR code work"
      setting="PUBLIC_CHAT_URL"
      audience="your customers"
    />
  );
}

/** Assumes links in texts use the admin panel's current host. */
export function LocalLinksWarning() {
  if (!isLocalhost(window.location.hostname)) {
    return null;
  }
  return <LocalhostWarning subject="Links in texts work" setting="PUBLIC_ADMIN_URL" audience="your phone" />;
}

function LocalhostWarning({
  subject,
  setting,
  audience,
}: {
  subject: string;
  setting: string;
  audience: string;
}) {
  return (
    <Notice kind="warning">
      <p>
        <strong>{subject} on this computer only.</strong> Deskbell needs a public URL that {audience} can
        reach.
      </p>
      <OperatorDetails>
        <p>
          Set <code>{setting}</code> to that URL and restart Deskbell.
        </p>
      </OperatorDetails>
    </Notice>
  );
}
