/** An admin who was created from `ADMIN_EMAIL` or the command line is named after their address, until they say otherwise. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { LocalStore } from "../../app/local-store.ts";
import { useMe } from "../../app/session.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { useForm, validateRequired } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { rename } from "./rename.ts";

const answered = new LocalStore<true>("deskbell:name-prompt:", (value) => value === true || null);

export function NamePrompt() {
  const me = useMe();
  const [name, setName] = useState("");
  const [isAnswered, setAnswered] = useState(() => answered.all().has(me.id));

  const dismiss = () => {
    answered.set(me.id, true);
    setAnswered(true);
  };
  const save = useMutation({ mutationFn: () => rename(name), onSuccess: dismiss });
  const errors = { name: validateRequired(name, "Enter your name.") };
  const { form, field, formError } = useForm(errors, save.error, save.mutate);

  const isNamedAfterAddress = me.role === "admin" && me.email.startsWith(`${me.name}@`);
  if (!isNamedAfterAddress || isAnswered) {
    return null;
  }

  return (
    <Notice>
      <form className="stack" {...form}>
        <TextField
          label="Your name"
          hint={`Customers see your replies as from “${me.name}”.`}
          autoComplete="name"
          maxLength={100}
          {...field("name", name, setName)}
        />
        {formError && <p className="field-error">{formError}</p>}
        <div className="buttons">
          <Button small type="submit" busy={save.isPending}>
            Save name
          </Button>
          <Button small variant="quiet" onClick={dismiss}>
            Keep “{me.name}”
          </Button>
        </div>
      </form>
    </Notice>
  );
}
