/** Said beside what is meant for others and works on this computer only. */

import { ForTheServer } from "../../ui/fold.tsx";
import { Notice } from "../../ui/notice.tsx";
import { isLocal } from "./origins.ts";

/** Beside a snippet that no customer's browser can load. */
export function SnippetIsLocal() {
  return <LocalOnly what="This snippet works" setting="PUBLIC_CHAT_URL" who="your customers" />;
}

export function PageIsLocal() {
  return <LocalOnly what="The link and QR code work" setting="PUBLIC_CHAT_URL" who="your customers" />;
}

/** Texts link to the panel, under the address that it is open at. */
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
