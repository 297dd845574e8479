import type { Strings } from "../strings.ts";

export const words: Strings = {
  question: "Comment pouvons-nous vous joindre ?",
  save: "OK",
  stay: "J'attends ici",
  cancel: "Annuler",
  change: "Modifier",
  leaveContact: "Laisser un numéro",
  leaveEmail: "Laisser un e-mail",
  weText: "Si vous quittez la page, nous répondrons par SMS au %.",
  weMail: "Si vous quittez la page, nous répondrons par e-mail à %.",
  here: "Nous vous répondrons ici.",
  mayReach: "Nous pourrons aussi vous joindre à ces coordonnées : %.",
  notChanged: "Impossible d'enregistrer vos coordonnées. Envoyez-les dans le chat.",
  consent:
    "En donnant votre numéro, vous acceptez les SMS de % concernant cette demande. Leur fréquence varie. Des frais de messagerie et de données peuvent s'appliquer. Répondez STOP pour arrêter, HELP pour de l'aide.",
  terms: "Conditions",
  privacy: "Confidentialité",
};
