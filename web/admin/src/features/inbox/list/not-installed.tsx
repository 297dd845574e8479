/** Until the chat is on a website there will be no chats. */
import { CopyBox } from "../../../ui/copy.tsx";
import { Empty } from "../../../ui/empty.tsx";
import { SnippetIsLocal } from "../../website/local-only.tsx";

export default function NotInstalled({ html, isLocal }: { html: string; isLocal: boolean }) {
  return (
    <Empty title="Not on your website yet">
      <p>Paste this line before the end of the page's body, and the chats come here.</p>
      <CopyBox text={html} what="the line" />
      {isLocal && <SnippetIsLocal />}
    </Empty>
  );
}
