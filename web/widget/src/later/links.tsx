/** Addresses and telephone numbers in an answer can be tapped. */

/** Without its signs. A date has eight digits, an account more than fifteen. */
const DIALLED = /^\+?\d{9,15}$/;
const DATE_AND_HOUR = /^\d+[./-]\d+[./-]\d+ /;

export const link = (address: string, text: string) => (
  <a href={address} target="_blank" rel="noopener noreferrer nofollow">
    {text}
  </a>
);

export function asLink(text: string, isAddress: boolean) {
  if (isAddress) return link(text, text);
  const digits = text.replace(/\(0\)|[ ()./-]/g, "");
  return DIALLED.test(digits) && !DATE_AND_HOUR.test(text) ? <a href={`tel:${digits}`}>{text}</a> : text;
}
