/** Strings for the link landing screen. */
import type { Locale } from "../contract.ts";

const en = {
  newReply: "New reply from %",
  open: "Open chat",
  notTheirs: "This isn't my chat",
  notTheirsSure:
    "Remove your number from this chat? We'll stop texting you, and this link will stop working.",
  notTheirsDone: "Sorry to bother you. You won't get any more texts from us.",
  stopped: "Stop texts",
  stoppedSure: "Stop all texts from us? You'll only see our replies in the chat.",
  stoppedDone: "You won't get any more texts from us.",
  yes: "Yes, stop texts",
  back: "Back",
  gone: "This link isn't valid. It may be incomplete, expired, or revoked.",
  newChat: "Start a new chat",
  failed: "Something went wrong. Please try again in a moment.",
};

export type Strings = typeof en;

export const STRINGS: Record<Locale, Strings> = {
  en,
  de: {
    newReply: "Neue Antwort von %",
    open: "Chat öffnen",
    notTheirs: "Das ist nicht mein Chat",
    notTheirsSure:
      "Ihre Nummer aus diesem Chat entfernen? Sie bekommen keine SMS mehr von uns, und dieser Link wird ungültig.",
    notTheirsDone: "Entschuldigen Sie die Störung. Sie bekommen keine SMS mehr von uns.",
    stopped: "SMS abbestellen",
    stoppedSure: "Alle SMS von uns abbestellen? Unsere Antworten sehen Sie dann nur im Chat.",
    stoppedDone: "Sie bekommen keine SMS mehr von uns.",
    yes: "Ja, SMS abbestellen",
    back: "Zurück",
    gone: "Dieser Link ist ungültig. Er ist möglicherweise unvollständig, abgelaufen oder deaktiviert.",
    newChat: "Neuen Chat beginnen",
    failed: "Das hat nicht geklappt. Bitte versuchen Sie es gleich noch einmal.",
  },
  es: {
    newReply: "Nueva respuesta de %",
    open: "Abrir el chat",
    notTheirs: "Este chat no es mío",
    notTheirsSure:
      "¿Quitar tu número de este chat? No recibirás más SMS nuestros y este enlace dejará de funcionar.",
    notTheirsDone: "Disculpa la molestia. No recibirás más SMS nuestros.",
    stopped: "Dejar de recibir SMS",
    stoppedSure: "¿Dejar de recibir nuestros SMS? Solo verás nuestras respuestas en el chat.",
    stoppedDone: "No recibirás más SMS nuestros.",
    yes: "Sí, dejar de recibir SMS",
    back: "Volver",
    gone: "Este enlace no es válido. Puede estar incompleto, vencido o desactivado.",
    newChat: "Iniciar otro chat",
    failed: "Algo salió mal. Inténtalo de nuevo en un momento.",
  },
  fr: {
    newReply: "Nouvelle réponse de %",
    open: "Ouvrir le chat",
    notTheirs: "Ce chat ne me concerne pas",
    notTheirsSure:
      "Retirer votre numéro de ce chat ? Vous ne recevrez plus nos SMS et ce lien ne fonctionnera plus.",
    notTheirsDone: "Veuillez nous excuser pour le dérangement. Vous ne recevrez plus nos SMS.",
    stopped: "Ne plus recevoir de SMS",
    stoppedSure: "Ne plus recevoir nos SMS ? Vous ne verrez nos réponses que dans le chat.",
    stoppedDone: "Vous ne recevrez plus nos SMS.",
    yes: "Oui, arrêter les SMS",
    back: "Retour",
    gone: "Ce lien n'est pas valide. Il est peut-être incomplet, expiré ou désactivé.",
    newChat: "Démarrer un autre chat",
    failed: "Une erreur s'est produite. Réessayez dans un instant.",
  },
  pt: {
    newReply: "Nova resposta de %",
    open: "Abrir o chat",
    notTheirs: "Este chat não é meu",
    notTheirsSure:
      "Remover seu número deste chat? Você não receberá mais nossos SMS e este link deixará de funcionar.",
    notTheirsDone: "Desculpe o incômodo. Você não receberá mais nossos SMS.",
    stopped: "Parar de receber SMS",
    stoppedSure: "Parar de receber nossos SMS? Você só verá nossas respostas no chat.",
    stoppedDone: "Você não receberá mais nossos SMS.",
    yes: "Sim, parar de receber SMS",
    back: "Voltar",
    gone: "Este link não é válido. Ele pode estar incompleto, expirado ou desativado.",
    newChat: "Iniciar outro chat",
    failed: "Algo deu errado. Tente de novo em instantes.",
  },
  ar: {
    newReply: "رد جديد من %",
    open: "فتح الدردشة",
    notTheirs: "هذه الدردشة لا تخصني",
    notTheirsSure: "إزالة رقمك من هذه الدردشة؟ لن تصلك منا رسائل نصية أخرى وسيتوقف هذا الرابط عن العمل.",
    notTheirsDone: "نعتذر عن الإزعاج. لن تصلك منا رسائل نصية أخرى.",
    stopped: "إيقاف الرسائل النصية",
    stoppedSure: "إيقاف كل رسائلنا النصية؟ ستجد ردودنا في الدردشة فقط.",
    stoppedDone: "لن تصلك منا رسائل نصية أخرى.",
    yes: "نعم، أوقف الرسائل",
    back: "رجوع",
    gone: "هذا الرابط غير صالح. قد يكون ناقصًا أو منتهي الصلاحية أو ملغى.",
    newChat: "بدء دردشة جديدة",
    failed: "حدث خطأ. يرجى المحاولة بعد قليل.",
  },
};

type OptOutKey = "notTheirsSure" | "notTheirsDone" | "stopped" | "stoppedSure" | "stoppedDone" | "yes";

/** Overrides for links sent by email. */
export const EMAIL_STRINGS: Record<Locale, Pick<Strings, OptOutKey>> = {
  en: {
    notTheirsSure:
      "Remove your email address from this chat? We'll stop emailing you, and this link will stop working.",
    notTheirsDone: "Sorry to bother you. You won't get any more emails from us.",
    stopped: "Stop emails",
    stoppedSure: "Stop all emails from us? You'll only see our replies in the chat.",
    stoppedDone: "You won't get any more emails from us.",
    yes: "Yes, stop emails",
  },
  de: {
    notTheirsSure:
      "Ihre E-Mail-Adresse aus diesem Chat entfernen? Sie bekommen keine E-Mails mehr von uns, und dieser Link wird ungültig.",
    notTheirsDone: "Entschuldigen Sie die Störung. Sie bekommen keine E-Mails mehr von uns.",
    stopped: "E-Mails abbestellen",
    stoppedSure: "Alle E-Mails von uns abbestellen? Unsere Antworten sehen Sie dann nur im Chat.",
    stoppedDone: "Sie bekommen keine E-Mails mehr von uns.",
    yes: "Ja, E-Mails abbestellen",
  },
  es: {
    notTheirsSure:
      "¿Quitar tu dirección de correo de este chat? No recibirás más correos nuestros y este enlace dejará de funcionar.",
    notTheirsDone: "Disculpa la molestia. No recibirás más correos nuestros.",
    stopped: "Dejar de recibir correos",
    stoppedSure: "¿Dejar de recibir nuestros correos? Solo verás nuestras respuestas en el chat.",
    stoppedDone: "No recibirás más correos nuestros.",
    yes: "Sí, dejar de recibir correos",
  },
  fr: {
    notTheirsSure:
      "Retirer votre adresse e-mail de ce chat ? Vous ne recevrez plus nos e-mails et ce lien ne fonctionnera plus.",
    notTheirsDone: "Veuillez nous excuser pour le dérangement. Vous ne recevrez plus nos e-mails.",
    stopped: "Ne plus recevoir d'e-mails",
    stoppedSure: "Ne plus recevoir nos e-mails ? Vous ne verrez nos réponses que dans le chat.",
    stoppedDone: "Vous ne recevrez plus nos e-mails.",
    yes: "Oui, arrêter les e-mails",
  },
  pt: {
    notTheirsSure:
      "Remover seu endereço de e-mail deste chat? Você não receberá mais nossos e-mails e este link deixará de funcionar.",
    notTheirsDone: "Desculpe o incômodo. Você não receberá mais nossos e-mails.",
    stopped: "Parar de receber e-mails",
    stoppedSure: "Parar de receber nossos e-mails? Você só verá nossas respostas no chat.",
    stoppedDone: "Você não receberá mais nossos e-mails.",
    yes: "Sim, parar de receber e-mails",
  },
  ar: {
    notTheirsSure:
      "إزالة بريدك الإلكتروني من هذه الدردشة؟ لن تصلك منا رسائل بريد إلكتروني أخرى وسيتوقف هذا الرابط عن العمل.",
    notTheirsDone: "نعتذر عن الإزعاج. لن تصلك منا رسائل بريد إلكتروني أخرى.",
    stopped: "إيقاف رسائل البريد الإلكتروني",
    stoppedSure: "إيقاف كل رسائلنا بالبريد الإلكتروني؟ ستجد ردودنا في الدردشة فقط.",
    stoppedDone: "لن تصلك منا رسائل بريد إلكتروني أخرى.",
    yes: "نعم، أوقف رسائل البريد",
  },
};
