/** Says when chats are deleted, since nothing else would until the first one is gone. */
import { Section } from "../../ui/section.tsx";

export function Retention({ days }: { days: number }) {
  return (
    <Section title="Data retention" anchor="retention">
      <p>
        {describeRetention(days)} Your server administrator can{" "}
        <a href="/manual/inbox.html#deleting-customer-data" target="_blank" rel="noreferrer">
          {days === 0 ? "set a retention period" : "change this period"}
        </a>
        .
      </p>
    </Section>
  );
}

function describeRetention(days: number): string {
  if (days === 0) {
    return "Chats are kept until you delete them.";
  }

  const period = days === 1 ? "1 day" : `${days.toLocaleString("en-US")} days`;
  return `A chat is deleted ${period} after its last message, along with its files, notes, and proof of consent to texts.`;
}
