/** Snippets for opening the widget from a website's own button. */
import { useQuery } from "@tanstack/react-query";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { snippetQuery } from "./queries.ts";

const PREFILL_SNIPPET = `<button onclick="(window.deskbell ||= []).push(['open', { message: 'Can you come today?' }])">Ask us</button>`;

const TRACKING_SNIPPET = `<script>
  window.dataLayer ||= [];
  for (const event of ["opened", "started", "answered"]) {
    (window.deskbell ||= []).push(["on", event, () => dataLayer.push({ event: "chat_" + event })]);
  }
</script>`;

export function CustomButtonHelp() {
  const { data } = useQuery(snippetQuery);
  if (!data) {
    return null;
  }

  return (
    <Disclosure title="Custom chat button">
      <p>
        Point any button or link on your website to <b>#chat</b> to open the widget.
      </p>
      <CopyBox text={'<a href="#chat">Chat with us</a>'} subject="the link to #chat" />
      <p>This button also prefills a message, which the customer can edit before sending.</p>
      <CopyBox text={PREFILL_SNIPPET} subject="the button with a message" />
      <p>
        To hide the default chat button, use this snippet instead. Add it directly to your website, because
        Google Tag Manager strips the attribute that hides the button.
      </p>
      <CopyBox
        text={data.html.replace("></script>", ' data-button="none"></script>')}
        subject="the snippet without a button"
      />
      <p>
        To track chats, add this code too. It sends an event to Google Tag Manager when a customer opens the
        widget, starts a chat, or gets a reply.
      </p>
      <CopyBox text={TRACKING_SNIPPET} subject="the tracking code" />
    </Disclosure>
  );
}
