import type { Strings } from "../strings.ts";

export const strings: Strings = {
  question: "War dieser Chat hilfreich?",
  good: "Ja",
  bad: "Nein",
  more: "Möchten Sie etwas ergänzen?",
  thanks: "Vielen Dank.",
  thanksForComment: "Vielen Dank für Ihr Feedback.",
  replyHint: "Wenn Sie eine Antwort wünschen, schreiben Sie uns bitte unten.",
  review: "Bewertung schreiben",
  transcript: "Chat per E-Mail erhalten",
  endsAtReply: "Der Verlauf endet mit unserer letzten Antwort, ohne Ihre späteren Nachrichten.",
  emailQueued: "Wir senden den Chat an %",
  notSent: "Nicht gesendet. Bitte prüfen Sie Ihre Verbindung und versuchen Sie es noch einmal.",
  notSaved: "Ihr Feedback konnte nicht gespeichert werden. Bitte senden Sie es im Chat.",
  emailFailed: "Die E-Mail konnte nicht gesendet werden. Bitte fragen Sie im Chat nach einer Kopie.",
  tooOften:
    "Wir können noch keine weitere Kopie senden. Bitte versuchen Sie es später oder fragen Sie im Chat.",
};
