/** Explains an account that can't be changed in the admin panel. */
import { CopyBox } from "../../ui/clipboard.tsx";

interface Props {
  setBy: string | null | undefined;
  /** The lines that the settings file lacks. */
  missing: readonly string[];
}

export function ServerSettings({ setBy, missing }: Props) {
  return (
    <>
      {setBy ? (
        <p>
          This account is managed on the server, because <code>{setBy}</code> is set.
        </p>
      ) : (
        <p>With PostgreSQL, this account is managed in the server's environment variables.</p>
      )}
      {missing.length > 0 && (
        <>
          <p>Set these variables, using your own values, and restart Deskbell.</p>
          <CopyBox text={missing.join("\n")} subject="the settings" />
        </>
      )}
    </>
  );
}
