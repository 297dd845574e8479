/** A vCard (RFC 2426) for the phone's contacts. */

const escaped = (text: string) => text.replaceAll(/[\\,;]/g, "\\$&").replaceAll(/[\r\n]+/g, "\\n");

export function contactCard(company: string, numbers: readonly string[]): string {
  const lines = [
    "BEGIN:VCARD",
    "VERSION:3.0",
    "N:Deskbell;;;;",
    "FN:Deskbell",
    `ORG:${escaped(company)}`,
    ...numbers.map((number) => `TEL;TYPE=CELL:${escaped(number)}`),
    "END:VCARD",
  ];
  return `${lines.join("\r\n")}\r\n`;
}
