import type { Words } from "../words.ts";

export const words: Words = {
  question: "Comment vous joindre si vous partez ?",
  save: "OK",
  stay: "Je reste ici",
  cancel: "Annuler",
  change: "Modifier",
  leaveContact: "Laisser un numéro",
  leaveEmail: "Laisser un e-mail",
  weText: "Vous pouvez quitter cette page : nous répondrons par SMS au %.",
  weMail: "Vous pouvez quitter cette page : nous écrirons à %.",
  here: "Notre réponse sera ici.",
  mayReach: "Nous pourrons aussi appeler ou écrire : %.",
  notChanged: "Modification impossible. Écrivez-le dans le chat.",
  consent:
    "En donnant votre numéro, vous acceptez les SMS de % concernant cette demande. Leur fréquence varie. Des frais de messagerie et de données peuvent s'appliquer. Répondez STOP pour arrêter, HELP pour de l'aide.",
  terms: "Conditions",
  privacy: "Confidentialité",
};
