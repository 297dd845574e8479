/** Daily text limits, usage, and price per text. */
import { SelectField, TextField } from "../../../ui/field.tsx";
import { Fold } from "../../../ui/fold.tsx";
import { Section } from "../../../ui/section.tsx";
import { Spend } from "../spend/spend.tsx";
import { price, times } from "../words.ts";
import styles from "./form.module.css";
import type { Part } from "./form.tsx";
import { WholeField } from "./whole-field.tsx";

const USD = "USD";
const CURRENCIES = ["USD", "EUR", "GBP", "CAD", "AUD", "NZD", "CHF", "MXN", "BRL", "INR", "JPY"];

export function Limits(part: Part) {
  const { value, set, faults, readOnly } = part;
  const { daily_cap_segments: cap, customer_texts: texts } = value;
  return (
    <Section
      title="Daily limits"
      anchor="limits"
      text="Set limits to avoid unexpected charges. A long text counts as two or more."
    >
      <div className={styles.fields}>
        <div className={`${styles.pair} ${styles.narrow}`}>
          <WholeField
            label="Team texts per day"
            hint={capHint(part)}
            value={cap}
            error={faults.daily_cap_segments}
            readOnly={readOnly}
            onChange={(daily_cap_segments) => set({ daily_cap_segments })}
          />
          {texts && (
            <WholeField
              label="Customer texts per day"
              hint="These don't count toward your team's limit."
              value={texts.daily_cap_segments}
              error={faults["customer_texts/daily_cap_segments"]}
              readOnly={readOnly}
              onChange={(daily_cap_segments) => set({ customer_texts: { ...texts, daily_cap_segments } })}
            />
          )}
        </div>
        <small>
          10% of the limit is reserved for urgent chats. If you reach the limit, chats still appear in Live
          Chat, and you'll get one text the next day about customers who are still waiting.
        </small>
        <div>
          <Spend />
          <Price {...part} />
        </div>
      </div>
    </Section>
  );
}

function capHint({ value, faults }: Part): string {
  const { daily_cap_segments: cap, price_per_segment: amount, currency = USD } = value;
  if (cap === 0) return "Your team won't get any texts, even for urgent chats.";
  const isPriced = amount && !faults.daily_cap_segments && !faults.price_per_segment;
  const dearest = isPriced ? `Up to ${price(times({ amount, currency }, cap))} per day. ` : "";
  return `${dearest}Resets at midnight in your business's time zone.`;
}

function Price({ value: { price_per_segment: amount, currency = USD }, set, faults, readOnly }: Part) {
  const currencies = CURRENCIES.includes(currency) ? CURRENCIES : [currency, ...CURRENCIES];
  return (
    <Fold title="Costs" needed={Boolean(faults.price_per_segment ?? faults.currency)}>
      <div className={styles.pair}>
        <TextField
          label="Price per text"
          hint="Enter your provider's rate, or leave blank to hide costs."
          inputMode="decimal"
          readOnly={readOnly}
          value={amount ?? ""}
          error={faults.price_per_segment}
          onChange={({ target }) => set({ price_per_segment: target.value.trim().replace(",", ".") || null })}
        />
        <SelectField
          label="Currency"
          disabled={readOnly}
          value={currency}
          error={faults.currency}
          onChange={({ target }) => set({ currency: target.value })}
        >
          {currencies.map((code) => (
            <option key={code}>{code}</option>
          ))}
        </SelectField>
      </div>
    </Fold>
  );
}
