import type { Strings } from "../strings.ts";

export const strings: Strings = {
  question: "Ce chat vous a-t-il été utile ?",
  good: "Oui",
  bad: "Non",
  more: "Quelque chose à ajouter ?",
  thanks: "Merci.",
  thanksForComment: "Merci pour votre commentaire.",
  replyHint: "Si vous souhaitez une réponse, écrivez-nous ci-dessous.",
  review: "Laisser un avis",
  transcript: "Recevoir le chat par e-mail",
  endsAtReply: "La copie s'arrête à notre dernière réponse, sans vos messages suivants.",
  emailQueued: "Nous enverrons le chat à %",
  notSent: "Non envoyé. Vérifiez votre connexion et réessayez.",
  notSaved: "Impossible d'enregistrer votre avis. Envoyez-le dans le chat.",
  emailFailed: "Impossible d'envoyer l'e-mail. Demandez-nous une copie dans le chat.",
  tooOften:
    "Impossible d'envoyer une autre copie pour le moment. Réessayez plus tard ou demandez-la dans le chat.",
};
