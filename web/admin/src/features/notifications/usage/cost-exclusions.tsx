/** Follows every cost total, because sent texts can be less than half of the bill. */
export function CostExclusions() {
  return (
    <>
      Your bill will be higher: this estimate leaves out incoming texts, carrier fees, calls, and monthly
      number and registration fees.{" "}
      <a href="https://www.twilio.com/console/usage" target="_blank" rel="noreferrer">
        See your usage in Twilio
      </a>
      .
    </>
  );
}
