/** Shows how recent submissions are read, and lets the owner correct each field's role. */
import type { Schemas } from "@deskbell/api-client/admin";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { SelectField, TextArea } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { toastError } from "../../ui/toast.tsx";
import previewStyles from "../notifications/settings/text-preview.module.css";
import styles from "./page.module.css";
import { formFieldsQuery } from "./queries.ts";

type FormField = Schemas["FormField"];
type Role = Schemas["FieldRole"];

const ROLE_NAMES: Record<Role, string> = {
  name: "Name",
  phone: "Phone",
  email: "Email",
  message: "Message",
  emergency: "Emergency",
  consent: "Consent to texts",
  other: "Other",
  ignore: "Ignore",
};
const ROLE_EFFECTS: Partial<Record<Role, string>> = {
  emergency: "Any answer except no makes the chat urgent.",
  other: "Shown, but never makes the chat urgent.",
  ignore: "New answers aren't saved.",
};

export function FormFields({ lastSubmissionAt }: { lastSubmissionAt: string }) {
  const query = formFieldsQuery(lastSubmissionAt);
  const { data, error } = useQuery(query);
  const [confirming, setConfirming] = useState<FormField>();

  const save = async (body: Schemas["FormFieldRole"]) => {
    queryClient.setQueryData(
      query.queryKey,
      await unwrap<Schemas["FormFields"]>(api.PUT("/api/v1/contact-forms/fields", { body })),
    );
  };
  const change = useMutation({
    mutationFn: save,
    scope: { id: "contact-form-fields" },
    onError: (error) => toastError("Couldn't change the field", error),
  });
  const choose = (field: FormField, role: Role | null) =>
    role === "consent" ? setConfirming(field) : change.mutate({ key: field.key, role });

  return (
    <div>
      {error && <Notice>{error.message}</Notice>}
      {data?.submissions.map(({ form_name, fields, text }, index) => (
        <Disclosure
          key={fields.map(({ key }) => key).join()}
          title={`Fields in ${index === 0 ? "the last" : "an earlier"} submission${form_name ? ` (${form_name})` : ""}`}
          defaultOpen={index === 0}
        >
          <figure className={previewStyles.phone} aria-label="Sample text message">
            <p className={previewStyles.text} aria-live="polite">
              <bdi>{text}</bdi>
            </p>
            <small>If this text looks wrong, change a field below. Changes apply to new submissions.</small>
          </figure>
          <div className={styles.fields}>
            {[...new Map(fields.map((field) => [field.key, field])).values()].map((field) => (
              <RoleSelect key={field.key} field={field} onChange={(role) => choose(field, role)} />
            ))}
          </div>
        </Disclosure>
      ))}
      {confirming && (
        <ConsentDialog
          field={confirming}
          onClose={() => setConfirming(undefined)}
          onConfirm={(consent_label) => save({ key: confirming.key, role: "consent", consent_label })}
        />
      )}
    </div>
  );
}

function RoleSelect({ field, onChange }: { field: FormField; onChange: (role: Role | null) => void }) {
  const { label, example, role, is_chosen, consent_label } = field;
  const effect = consent_label ? `Recorded as “${consent_label}”` : is_chosen && ROLE_EFFECTS[role];

  return (
    <SelectField
      label={label || "No label"}
      hint={[example && `“${example}”`, effect].filter(Boolean).join(" · ")}
      value={is_chosen ? role : ""}
      onChange={({ target }) => onChange((target.value as Role | "") || null)}
    >
      <option value="">{is_chosen ? "Automatic" : `${ROLE_NAMES[role]} (automatic)`}</option>
      {Object.entries(ROLE_NAMES).map(([value, name]) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </SelectField>
  );
}

interface ConsentDialogProps {
  field: FormField;
  onClose: () => void;
  onConfirm: (label: string) => Promise<void>;
}

function ConsentDialog({ field, onClose, onConfirm }: ConsentDialogProps) {
  // Some checkboxes send their wording as the answer.
  const [label, setLabel] = useState(field.example.includes(" ") ? field.example : field.label);
  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title="Is this a checkbox for texts?"
      action="Confirm"
      variant="primary"
      onConfirm={() => onConfirm(label)}
    >
      <div className="stack">
        <p>
          Confirm only if it's optional, starts unchecked, and asks for permission to text. A required
          checkbox for your terms doesn't count.
        </p>
        <TextArea
          label="Checkbox wording"
          hint="Enter it exactly as customers see it. We save it as proof of their consent."
          maxLength={1_000}
          value={label}
          onChange={({ target }) => setLabel(target.value)}
        />
      </div>
    </ConfirmDialog>
  );
}
