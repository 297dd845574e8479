import styles from "./spinner.module.css";

export function Spinner({ label }: { label: string }) {
  return (
    <span className={styles.spinner} role="status">
      <span className="unseen">{label}</span>
    </span>
  );
}
