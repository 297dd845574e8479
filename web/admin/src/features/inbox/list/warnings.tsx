/** Setup problems that affect every chat, above the list. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { useMe } from "../../../app/session.ts";
import { Button } from "../../../ui/button.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { healthQuery } from "../../health/queries.ts";
import { recipientsQuery } from "../../notifications/data.ts";
import { useOwnPhone } from "../../notifications/recipients/own-phone.ts";
import { readable } from "../../notifications/words.ts";
import styles from "./warnings.module.css";

export default function Warnings() {
  const reach = useQuery({ ...healthQuery, refetchInterval: false, staleTime: 0 }).data?.staff_reach;
  const isSetting = reach?.obstacle === "turned_off" || reach?.obstacle === "no_recipients";
  return (
    <div className={styles.warnings}>
      {reach?.why && (
        <Notice kind="warning">
          <p>
            <b>No one is notified of new chats.</b> {reach.why}{" "}
            <Link to={isSetting ? "/notifications" : "/health"}>Fix this</Link>
          </p>
        </Notice>
      )}
      <OwnPhoneOffer />
    </div>
  );
}

function OwnPhoneOffer() {
  const me = useMe();
  const { wasAsked, setOwn, decline, isPending } = useOwnPhone(me.id);
  const [isDeclined, setDeclined] = useState(wasAsked);
  const isWanted = me.role === "admin" && !isDeclined;
  const { data: recipients = [] } = useQuery({ ...recipientsQuery, enabled: isWanted });
  const owner = recipients.find(({ role, user_id }) => role === "owner" && !user_id);
  if (!isWanted || !owner || recipients.some(({ user_id }) => user_id === me.id)) return null;
  const no = () => {
    decline();
    setDeclined(true);
  };
  return (
    <Notice>
      <p>
        Is <b dir="ltr">{readable(owner.phone)}</b> your phone? Link it so that chats you handle by text count
        as yours.
      </p>
      <div className={styles.actions}>
        <Button small busy={isPending} onClick={() => setOwn(owner, true)}>
          Link phone
        </Button>
        <Button small look="quiet" onClick={no}>
          Not my phone
        </Button>
      </div>
    </Notice>
  );
}
