import type { Words } from "../words.ts";

export const words: Words = {
  question: "Wie erreichen wir Sie später?",
  save: "OK",
  stay: "Ich bleibe hier",
  cancel: "Abbrechen",
  change: "Ändern",
  leaveContact: "Nummer hinterlassen",
  leaveEmail: "E-Mail hinterlassen",
  weText: "Sie können die Seite verlassen: Wir antworten per SMS an %.",
  weMail: "Sie können die Seite verlassen: Wir schreiben an %.",
  here: "Unsere Antwort erscheint hier.",
  mayReach: "Vielleicht rufen wir auch an oder schreiben: %.",
  notChanged: "Das ließ sich nicht ändern. Bitte schreiben Sie es in den Chat.",
  consent:
    "Mit der Angabe Ihrer Nummer stimmen Sie SMS von % zu dieser Anfrage zu. Die Häufigkeit variiert. Es können SMS- und Datengebühren anfallen. Antworten Sie STOP zum Beenden, HELP für Hilfe.",
  terms: "Bedingungen",
  privacy: "Datenschutz",
};
