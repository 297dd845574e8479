import type { Strings } from "../strings.ts";

export const words: Strings = {
  question: "Wie können wir Sie erreichen?",
  save: "OK",
  stay: "Ich warte hier",
  cancel: "Abbrechen",
  change: "Ändern",
  leaveContact: "Nummer hinterlassen",
  leaveEmail: "E-Mail hinterlassen",
  weText: "Wenn Sie die Seite verlassen, antworten wir per SMS an %.",
  weMail: "Wenn Sie die Seite verlassen, antworten wir per E-Mail an %.",
  here: "Wir antworten Ihnen hier.",
  mayReach: "Eventuell kontaktieren wir Sie auch unter %.",
  notChanged: "Ihre Kontaktdaten wurden nicht gespeichert. Bitte senden Sie sie im Chat.",
  consent:
    "Mit der Angabe Ihrer Nummer stimmen Sie SMS von % zu dieser Anfrage zu. Die Häufigkeit variiert. Es können SMS- und Datengebühren anfallen. Antworten Sie STOP zum Beenden, HELP für Hilfe.",
  terms: "Bedingungen",
  privacy: "Datenschutz",
};
