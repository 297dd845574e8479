/** An admin who was created from `ADMIN_EMAIL` or the command line is named after their address, until they say otherwise. */
import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { LocalStore } from "../../app/local-store.ts";
import { useMe } from "../../app/session.ts";
import { Button, buttonClass } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";

const kept = new LocalStore<true>("deskbell:name-prompt:", (value) => value === true || null);

export function NamePrompt() {
  const me = useMe();
  const [isKept, setKept] = useState(() => kept.all().has(me.id));

  const isNamedAfterAddress = me.role === "admin" && me.email.startsWith(`${me.name}@`);
  if (!isNamedAfterAddress || isKept) {
    return null;
  }

  const keep = () => {
    kept.set(me.id, true);
    setKept(true);
  };
  return (
    <Notice>
      <p>Customers see you as “{me.name}”.</p>
      <div className="buttons">
        <Link className={buttonClass("plain")} to="/profile" hash="name">
          Add your name
        </Link>
        <Button variant="quiet" onClick={keep}>
          Keep it
        </Button>
      </div>
    </Notice>
  );
}
