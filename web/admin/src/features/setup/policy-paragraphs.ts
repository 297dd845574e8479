/** The paragraphs that carriers look for in a business's terms and privacy policy. The manual has the same ones. */

export interface BusinessDetails {
  name: string;
  phone: string;
  email: string;
  privacyUrl: string;
}

export function termsParagraph({ name, phone, email, privacyUrl }: BusinessDetails): string {
  return [
    `${name} text messages: If you agree to texts or text us first, ${name} sends you text messages (SMS) about your request and any service that you book.`,
    "Employees who agree get text messages about customer requests and on-call shifts.",
    "You don't have to agree to texts to hire us.",
    "Message frequency varies. Message and data rates may apply.",
    "Reply STOP to opt out, or START to resume. Reply HELP for help.",
    `For support, call ${phone} or email ${email}.`,
    "Mobile carriers are not liable for messages that are delayed or undelivered.",
    `Our privacy policy is at ${privacyUrl}.`,
  ].join(" ");
}

export function privacyParagraph({ name }: BusinessDetails): string {
  return [
    `When you contact ${name}, we collect the name, contact details, messages, and files that you give us, and a record of your consent to text messages.`,
    "We use them to respond to your request and provide your service.",
    "We don't sell mobile numbers or text messaging consent, and we don't share them with third parties or affiliates for marketing or promotional purposes.",
  ].join(" ");
}
