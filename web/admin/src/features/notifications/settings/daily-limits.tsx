/** Daily text limits, usage, and price per text. */

import { Disclosure } from "../../../ui/disclosure.tsx";
import { SelectField, TextField } from "../../../ui/field.tsx";
import { Section } from "../../../ui/section.tsx";
import { formatPrice, multiplyMoney } from "../strings.ts";
import { UsageSummary } from "../usage/usage.tsx";
import styles from "./form.module.css";
import type { SettingsSectionProps } from "./form.tsx";
import { IntegerField } from "./integer-field.tsx";

/** One every 10 minutes for safety hazards, one for other emergencies, and one for claimed emergencies' messages. */
const OVER_LIMIT_TEXTS_MAX = 432;
const DEFAULT_CURRENCY = "USD";
const CURRENCIES = ["USD", "EUR", "GBP", "CAD", "AUD", "NZD", "CHF", "MXN", "BRL", "INR", "JPY"];

export function DailyLimits(props: SettingsSectionProps) {
  const { value, set, errors, readOnly } = props;
  const { daily_cap_segments: cap, customer_texts: texts } = value;

  return (
    <Section
      title="Daily limits"
      anchor="limits"
      text="Set limits to avoid unexpected charges. A long text counts as two or more."
    >
      <div className="stack">
        <div className={`${styles.pair} ${styles.narrow}`}>
          <IntegerField
            label="Team texts per day"
            hint={capHint(props)}
            value={cap}
            error={errors.daily_cap_segments}
            readOnly={readOnly}
            onChange={(daily_cap_segments) => set({ daily_cap_segments })}
          />
          {texts && (
            <IntegerField
              label="Customer texts per day"
              hint="These don't count toward your team's limit."
              value={texts.daily_cap_segments}
              error={errors["customer_texts/daily_cap_segments"]}
              readOnly={readOnly}
              onChange={(daily_cap_segments) => set({ customer_texts: { ...texts, daily_cap_segments } })}
            />
          )}
        </div>
        <small>
          If you reach the limit, chats still appear in Live Chat, and you'll get one text the next day about
          customers who are still waiting. {cap > 0 && emergencyNote(props)}
        </small>
        <div>
          <UsageSummary />
          <PriceFields {...props} />
        </div>
      </div>
    </Section>
  );
}

function capHint({ value, errors }: SettingsSectionProps): string {
  const { daily_cap_segments: cap, price_per_segment: amount, currency = DEFAULT_CURRENCY } = value;
  if (cap === 0) {
    return "Your team won't get any texts, even for urgent chats.";
  }
  const isPriced = amount && !errors.daily_cap_segments && !errors.price_per_segment;
  const maxCost = isPriced ? `Up to ${formatPrice(multiplyMoney({ amount, currency }, cap))} per day. ` : "";
  return `${maxCost}Resets at midnight in your business's time zone.`;
}

function emergencyNote({ value, errors }: SettingsSectionProps): string {
  const { price_per_segment: amount, currency = DEFAULT_CURRENCY } = value;
  const isPriced = amount && !errors.price_per_segment;
  const cost = isPriced ? ` (${formatPrice(multiplyMoney({ amount, currency }, OVER_LIMIT_TEXTS_MAX))})` : "";
  return (
    "New emergencies are still texted, at most every 10 minutes. Safety hazards and new messages in claimed " +
    "emergencies each have 10 minutes of their own. " +
    `That can add up to ${OVER_LIMIT_TEXTS_MAX} texts${cost} per phone to a day. ` +
    "Deskbell also keeps responding to your own texts."
  );
}

function PriceFields({
  value: { price_per_segment: amount, currency = DEFAULT_CURRENCY },
  set,
  errors,
  readOnly,
}: SettingsSectionProps) {
  const currencies = CURRENCIES.includes(currency) ? CURRENCIES : [currency, ...CURRENCIES];
  return (
    <Disclosure title="Costs" forceOpen={Boolean(errors.price_per_segment ?? errors.currency)}>
      <div className={styles.pair}>
        <TextField
          label="Price per text"
          hint="Enter your provider's rate, or leave blank to hide costs."
          inputMode="decimal"
          readOnly={readOnly}
          value={amount ?? ""}
          error={errors.price_per_segment}
          onChange={({ target }) => set({ price_per_segment: target.value.trim().replace(",", ".") || null })}
        />
        <SelectField
          label="Currency"
          disabled={readOnly}
          value={currency}
          error={errors.currency}
          onChange={({ target }) => set({ currency: target.value })}
        >
          {currencies.map((code) => (
            <option key={code}>{code}</option>
          ))}
        </SelectField>
      </div>
    </Disclosure>
  );
}
