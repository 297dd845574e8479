/** Setup problems that affect every chat, above the list. */
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { useMe } from "../../../app/session.ts";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { healthQuery } from "../../health/queries.ts";
import { recipientsQuery } from "../../notifications/queries.ts";
import { useOwnPhone } from "../../notifications/recipients/use-own-phone.ts";
import { NamePrompt } from "../../profile/name-prompt.tsx";
import styles from "./setup-warnings.module.css";

export default function SetupWarnings() {
  const isAdmin = useMe().role === "admin";
  const { data: health } = useQuery({ ...healthQuery, refetchInterval: false, staleTime: 0 });
  const reachability = health?.staff_reach;
  const missingTerms = health?.words.find(({ code }) => code === "terms_missing");
  const isSetting = reachability?.obstacle === "turned_off" || reachability?.obstacle === "no_recipients";

  return (
    <div className={styles.warnings}>
      {reachability?.why && (
        <Notice kind="warning">
          <p>
            <b>No one is notified of new chats.</b> {reachability.why}{" "}
            <Link to={isSetting ? "/notifications" : "/health"}>Fix this</Link>
          </p>
        </Notice>
      )}
      {missingTerms && (
        <Notice kind="warning">
          <p>
            {missingTerms.title}{" "}
            {isAdmin ? <Link to="/replies/offline">Add links</Link> : "Ask an admin to add the links."}
          </p>
        </Notice>
      )}
      <NamePrompt />
      <LinkPhonePrompt />
    </div>
  );
}

function LinkPhonePrompt() {
  const me = useMe();
  const { wasAsked, setOwn, decline, isPending } = useOwnPhone(me.id);
  const [isDeclined, setDeclined] = useState(wasAsked);

  const shouldAsk = me.role === "admin" && !isDeclined;
  const { data: recipients = [] } = useQuery({ ...recipientsQuery, enabled: shouldAsk });
  const owner = recipients.find(({ role, user_id }) => role === "owner" && !user_id);
  const hasLinkedPhone = recipients.some(({ user_id }) => user_id === me.id);
  if (!shouldAsk || !owner || hasLinkedPhone) {
    return null;
  }

  const handleDecline = () => {
    decline();
    setDeclined(true);
  };

  return (
    <Notice>
      <p>
        Is <b dir="ltr">{formatPhone(owner.phone)}</b> your phone? Link it so that chats you handle by text
        count as yours.
      </p>
      <div className="buttons">
        <Button small busy={isPending} onClick={() => setOwn(owner, true)}>
          Link phone
        </Button>
        <Button small variant="quiet" onClick={handleDecline}>
          Not my phone
        </Button>
      </div>
    </Notice>
  );
}
