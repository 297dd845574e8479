/** Shows the name and ID verified by the business's website, regardless of what the customer typed. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import { Icon } from "../../../../ui/icon.tsx";
import styles from "./customer-details.module.css";

export default function VerifiedCustomer({ id, name }: NonNullable<Conversation["known_customer"]>) {
  return (
    <p className={styles.fact}>
      <Icon name="check" />
      <span>
        Logged in on your website
        <small>
          <bdi>{name}</bdi>
          {name && " · "}ID <bdi>{id}</bdi>
        </small>
      </span>
    </p>
  );
}
