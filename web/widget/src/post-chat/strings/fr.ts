import type { Strings } from "../strings.ts";

export const words: Strings = {
  question: "Ce chat vous a-t-il été utile ?",
  good: "Oui",
  bad: "Non",
  more: "Quelque chose à ajouter ?",
  thanks: "Merci.",
  thanksForWords: "Merci pour votre commentaire.",
  forAnswer: "Si vous souhaitez une réponse, écrivez-nous ci-dessous.",
  review: "Laisser un avis",
  transcript: "Recevoir le chat par e-mail",
  onItsWay: "Nous enverrons le chat à %",
  notSent: "Non envoyé. Vérifiez votre connexion et réessayez.",
  notSaved: "Impossible d'enregistrer votre avis. Envoyez-le dans le chat.",
  notMailed: "Impossible d'envoyer l'e-mail. Demandez-nous une copie dans le chat.",
  tooOften:
    "Impossible d'envoyer une autre copie pour le moment. Réessayez plus tard ou demandez-la dans le chat.",
};
