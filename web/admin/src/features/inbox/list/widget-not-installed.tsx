/** Empty state shown until the widget is installed on a website. */
import { CopyBox } from "../../../ui/clipboard.tsx";
import { EmptyState } from "../../../ui/empty-state.tsx";
import { LocalSnippetWarning } from "../../widget-settings/localhost-warnings.tsx";

export default function WidgetNotInstalled({ html, isLocal }: { html: string; isLocal: boolean }) {
  return (
    <EmptyState title="Chat widget not installed">
      <p>To start receiving chats, paste this code into your website just before the closing body tag.</p>
      <CopyBox text={html} subject="install code" />
      {isLocal && <LocalSnippetWarning />}
    </EmptyState>
  );
}
