/** Leads from a feature to the account that it needs. */
import { Link } from "@tanstack/react-router";
import { useMe } from "../../app/session.ts";

export function ConnectLink({ account }: { account: "Twilio" | "email" }) {
  if (useMe().role !== "admin") {
    return <>Ask an administrator to connect {account}.</>;
  }
  return (
    <Link to="/twilio-and-email" hash={account.toLowerCase()}>
      Connect {account}
    </Link>
  );
}
