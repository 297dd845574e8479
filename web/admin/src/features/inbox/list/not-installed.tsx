/** Empty state shown until the widget is installed on a website. */
import { CopyBox } from "../../../ui/copy.tsx";
import { Empty } from "../../../ui/empty.tsx";
import { SnippetIsLocal } from "../../website/local-only.tsx";

export default function NotInstalled({ html, isLocal }: { html: string; isLocal: boolean }) {
  return (
    <Empty title="Chat widget not installed">
      <p>To start receiving chats, paste this code into your website just before the closing body tag.</p>
      <CopyBox text={html} what="install code" />
      {isLocal && <SnippetIsLocal />}
    </Empty>
  );
}
