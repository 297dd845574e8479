/** How much may be spent, and what a segment costs. */
import { SelectField, TextField } from "../../../ui/field.tsx";
import type { Settings } from "../types.ts";
import { price, times } from "../words.ts";
import { useDraft } from "./draft.ts";
import styles from "./settings-card.module.css";
import { SettingsCard } from "./settings-card.tsx";

const CAP_MAX = 100_000;
/** What a price without a currency means. */
const USD = "USD";
const CURRENCIES = ["USD", "EUR", "GBP", "CAD", "AUD", "NZD", "CHF", "MXN", "BRL", "INR", "JPY"];
const PRICE = /^\d{1,4}(\.\d{1,6})?$/;

export function capFault(cap: number): string | undefined {
  if (Number.isInteger(cap) && cap >= 0 && cap <= CAP_MAX) return undefined;
  return `A whole number from 0 to ${CAP_MAX.toLocaleString("en")}.`;
}

export function Limits({ settings, readOnly }: { settings: Settings; readOnly: boolean }) {
  const draft = useDraft(settings);
  const { daily_cap_segments: cap, currency = USD } = draft.value;
  const amount = draft.value.price_per_segment ?? null;
  const wrongCap = capFault(cap);
  const wrongPrice =
    amount === null || (PRICE.test(amount) && Number(amount) <= 1_000)
      ? undefined
      : "A number such as 0.0083, with at most six digits behind the point.";
  const currencies = CURRENCIES.includes(currency) ? CURRENCIES : [currency, ...CURRENCIES];
  const dearest =
    !wrongCap && !wrongPrice && amount !== null ? price(times({ amount, currency }, cap)) : null;
  return (
    <SettingsCard
      title="Limits"
      anchor="limits"
      text="So that nobody can run up your bill. A tenth is kept for emergencies. At the limit nothing is lost: chats go on in Live Chat, and one text the next day tells who still waits. Texts to customers have their own limit."
      draft={draft}
      invalid={wrongCap !== undefined || wrongPrice !== undefined}
    >
      {(problems) => (
        <>
          <div className={styles.narrow}>
            <TextField
              label="Segments a day"
              hint={
                cap === 0
                  ? "None of you is texted, not even about an emergency."
                  : dearest
                    ? `At most ${dearest} a day. It ends at midnight where your business is.`
                    : "A day ends at midnight where your business is."
              }
              type="number"
              inputMode="numeric"
              min={0}
              max={CAP_MAX}
              required
              readOnly={readOnly}
              value={Number.isNaN(cap) ? "" : String(cap)}
              error={wrongCap ?? problems.daily_cap_segments}
              onChange={({ target }) =>
                draft.set({ daily_cap_segments: target.value === "" ? Number.NaN : Number(target.value) })
              }
            />
          </div>
          <div className={styles.pair}>
            <TextField
              label="Segment price"
              hint="From your provider’s price list. Empty: costs are not shown."
              inputMode="decimal"
              readOnly={readOnly}
              value={amount ?? ""}
              error={wrongPrice ?? problems.price_per_segment}
              onChange={({ target }) =>
                draft.set({ price_per_segment: target.value.trim().replace(",", ".") || null })
              }
            />
            <SelectField
              label="Currency"
              disabled={readOnly}
              value={currency}
              error={problems.currency}
              onChange={({ target }) => draft.set({ currency: target.value })}
            >
              {currencies.map((code) => (
                <option key={code}>{code}</option>
              ))}
            </SelectField>
          </div>
        </>
      )}
    </SettingsCard>
  );
}
