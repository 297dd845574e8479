import type { Words } from "../words.ts";

export const words: Words = {
  question: "Konnten wir Ihnen helfen?",
  good: "Ja",
  bad: "Nein",
  more: "Möchten Sie etwas ergänzen?",
  thanks: "Vielen Dank.",
  thanksForWords: "Vielen Dank. Ihr Kommentar ist angekommen.",
  forAnswer: "Wenn Sie eine Antwort brauchen, schreiben Sie uns bitte unten.",
  review: "Erzählen Sie anderen von uns",
  transcript: "Diesen Chat an mich senden",
  onItsWay: "Unterwegs an %",
  notSent: "Nicht gesendet. Bitte prüfen Sie Ihre Verbindung und versuchen Sie es noch einmal.",
  notSaved: "Das ließ sich nicht speichern. Bitte schreiben Sie es in den Chat.",
  notMailed: "Das ließ sich nicht senden. Bitte fragen Sie uns im Chat danach.",
  tooOften: "Wir können ihn noch nicht erneut senden. Bitte versuchen Sie es später oder fragen Sie im Chat.",
};
