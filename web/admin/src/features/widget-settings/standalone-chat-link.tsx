/** The standalone chat page's link, HTML, and QR code, plus a QR code for texting the business. */
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { sendersQuery, settingsQuery } from "../notifications/queries.ts";
import { QrCode, saveQrCode } from "../profile/qr-code.tsx";
import { LocalPageWarning } from "./localhost-warnings.tsx";
import { snippetQuery } from "./queries.ts";
import styles from "./standalone-chat-link.module.css";

export function ChatLinkSection() {
  const { data } = useQuery(snippetQuery);
  const number = useQuery(sendersQuery).data?.company_number;
  if (!data) {
    return null;
  }

  const { page_url: url, local_only } = data;
  return (
    <Section
      title="Chat link and QR code"
      anchor="link"
      text="Share your chat page on your truck, in emails, or on site builders that don't allow scripts."
    >
      {local_only && <LocalPageWarning />}
      <CopyBox text={url} subject="the link" />
      <CopyBox text={`<a href="${url}">Chat with us</a>`} subject="the HTML" />
      <div className={styles.codes}>
        <div className={styles.code}>
          {number && <p>Chat with us</p>}
          <QrCode text={url} label="QR code that opens the chat" />
          <Button onClick={() => saveQrCode(url, "chat-qr-code.png")}>Download QR code</Button>
        </div>
        {number && (
          <div className={styles.code}>
            <p>
              Text us: <span dir="ltr">{formatPhone(number)}</span>
            </p>
            <QrCode text={`sms:${number}`} label="QR code to text your business" />
            <Button
              aria-label="Download QR code for texts"
              onClick={() => saveQrCode(`sms:${number}`, "text-us-qr-code.png")}
            >
              Download QR code
            </Button>
          </div>
        )}
      </div>
      {number && <OfflineRepliesWarning />}
    </Section>
  );
}

function OfflineRepliesWarning() {
  const { data: settings } = useQuery(settingsQuery);
  const texts = settings?.customer_texts;
  if (!texts) {
    return null;
  }

  const canTextCustomers = settings.enabled && texts.enabled && texts.daily_cap_segments > 0;
  if (canTextCustomers) {
    return null;
  }

  return (
    <Notice kind="warning">
      <p>
        <strong>You can't text customers back yet.</strong> Before you print the “Text us” code, set up{" "}
        <Link to="/replies/offline">Offline replies</Link>.
      </p>
    </Notice>
  );
}
