/** A person's initials. */
import styles from "./avatar.module.css";

export function Avatar({ name, small = false }: { name: string; small?: boolean }) {
  return (
    <span
      className={`${styles.avatar} ${small ? styles.small : ""}`}
      data-initials={initials(name)}
      aria-hidden="true"
    />
  );
}

function initials(name: string): string {
  const words = name.match(/\p{L}\S*/gu) ?? [];
  const letters = words.length > 1 ? [words[0], words.at(-1)] : [words[0]];
  const text = letters.map((word) => [...(word ?? "")][0] ?? "").join("");
  return text.toUpperCase() || "?";
}
