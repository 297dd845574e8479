/** Warnings for public-facing URLs that point to localhost. */

import { ForTheServer } from "../../ui/fold.tsx";
import { Notice } from "../../ui/notice.tsx";
import { isLocal } from "./origins.ts";

export function SnippetIsLocal() {
  return <LocalOnly what="This snippet works" setting="PUBLIC_CHAT_URL" who="your customers" />;
}

export function PageIsLocal() {
  return <LocalOnly what="The link and QR code work" setting="PUBLIC_CHAT_URL" who="your customers" />;
}

/** Assumes links in texts use the admin panel's current host. */
export function LinksAreLocal() {
  if (!isLocal(window.location.hostname)) return null;
  return <LocalOnly what="Links in texts work" setting="PUBLIC_ADMIN_URL" who="your phone" />;
}

function LocalOnly({ what, setting, who }: { what: string; setting: string; who: string }) {
  return (
    <Notice kind="warning">
      <p>
        <strong>{what} on this computer only.</strong> Deskbell needs a public URL that {who} can reach.
      </p>
      <ForTheServer>
        <p>
          Set <code>{setting}</code> to that URL and restart Deskbell.
        </p>
      </ForTheServer>
    </Notice>
  );
}
