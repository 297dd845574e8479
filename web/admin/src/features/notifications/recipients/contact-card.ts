/** A vCard (RFC 2426) for the phone's contacts. */

const escapeValue = (text: string) => text.replaceAll(/[\\,;]/g, "\\$&").replaceAll(/[\r\n]+/g, "\\n");

export function buildContactCard(business: string, numbers: readonly string[]): string {
  const lines = [
    "BEGIN:VCARD",
    "VERSION:3.0",
    "N:Deskbell;;;;",
    "FN:Deskbell",
    `ORG:${escapeValue(business)}`,
    ...numbers.map((number) => `TEL;TYPE=CELL:${escapeValue(number)}`),
    "END:VCARD",
  ];
  return `${lines.join("\r\n")}\r\n`;
}
