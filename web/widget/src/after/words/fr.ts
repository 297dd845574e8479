import type { Words } from "../words.ts";

export const words: Words = {
  question: "Avons-nous pu vous aider ?",
  good: "Oui",
  bad: "Non",
  more: "Quelque chose à ajouter ?",
  thanks: "Merci.",
  thanksForWords: "Merci. Nous avons reçu votre commentaire.",
  forAnswer: "Pour une réponse, écrivez-nous ci-dessous.",
  review: "Parlez de nous autour de vous",
  transcript: "M’envoyer ce chat",
  onItsWay: "En cours d’envoi à %",
  notSent: "Non envoyé. Vérifiez votre connexion et réessayez.",
  notSaved: "Enregistrement impossible. Écrivez-le dans le chat.",
  notMailed: "Envoi impossible. Demandez-le-nous dans le chat.",
  tooOften: "Nous ne pouvons pas encore le renvoyer. Réessayez plus tard ou demandez-le-nous dans le chat.",
};
