/** Copy-to-clipboard controls. */
import { useEffect, useState } from "react";
import { Button } from "./button.tsx";
import styles from "./clipboard.module.css";
import { toast } from "./toast.tsx";

const COPIED_TIMEOUT_MS = 2_500;

interface CopyButtonProps {
  text: string;
  /** Names the copied content for screen readers. */
  subject: string;
  label?: string;
}

export function CopyButton({ text, subject, label = "Copy" }: CopyButtonProps) {
  const [copied, setCopied] = useState(false);

  useEffect(() => {
    if (!copied) {
      return;
    }
    const timer = setTimeout(() => setCopied(false), COPIED_TIMEOUT_MS);
    return () => clearTimeout(timer);
  }, [copied]);

  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
    } catch {
      toast({
        title: "Couldn't copy to the clipboard",
        text: "Select the text and copy it manually.",
        bad: true,
      });
    }
  };

  return (
    <>
      <Button icon={copied ? "check" : "copy"} onClick={() => void copy()}>
        {copied ? "Copied" : label} <span className="unseen">{subject}</span>
      </Button>
      <span className="unseen" role="status">
        {copied ? `Copied ${subject}` : ""}
      </span>
    </>
  );
}

/** Also shows the text, so it can be selected or retyped. */
export function CopyBox({ text, subject }: { text: string; subject: string }) {
  return (
    <div className={styles.box}>
      <pre className={styles.text}>{text}</pre>
      <CopyButton text={text} subject={subject} />
    </div>
  );
}
