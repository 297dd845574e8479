/** What the page of a link says. */
import type { Locale } from "../contract.ts";

const en = {
  answered: "% has answered you.",
  open: "Open the chat",
  notTheirs: "This is not for me",
  notTheirsSure:
    "Take your number out of this chat? You get no more texts from us, and this link stops working.",
  notTheirsDone: "Sorry for the trouble. You get no more texts from us.",
  stopped: "No more texts",
  stoppedSure: "End all texts from us? Our answers will be in the chat only.",
  stoppedDone: "You get no more texts from us.",
  yes: "Yes, no more texts",
  back: "Back",
  gone: "This link no longer works. It may be too old, cut off or withdrawn.",
  anew: "Start a new chat",
  failed: "That did not work. Please try again in a moment.",
};

export type Words = typeof en;

export const WORDS: Record<Locale, Words> = {
  en,
  de: {
    answered: "% hat Ihnen geantwortet.",
    open: "Chat öffnen",
    notTheirs: "Das ist nicht für mich",
    notTheirsSure:
      "Ihre Nummer aus diesem Chat entfernen? Sie bekommen keine SMS mehr von uns, und dieser Link wird ungültig.",
    notTheirsDone: "Entschuldigen Sie die Störung. Sie bekommen keine SMS mehr von uns.",
    stopped: "Keine SMS mehr",
    stoppedSure: "Alle SMS von uns beenden? Unsere Antworten stehen dann nur im Chat.",
    stoppedDone: "Sie bekommen keine SMS mehr von uns.",
    yes: "Ja, keine SMS mehr",
    back: "Zurück",
    gone: "Dieser Link gilt nicht mehr. Vielleicht ist er zu alt, unvollständig oder zurückgezogen.",
    anew: "Neuen Chat beginnen",
    failed: "Das hat nicht geklappt. Bitte versuchen Sie es gleich noch einmal.",
  },
  es: {
    answered: "% te ha respondido.",
    open: "Abrir el chat",
    notTheirs: "Esto no es para mí",
    notTheirsSure:
      "¿Quitar tu número de este chat? No recibirás más SMS nuestros y este enlace dejará de funcionar.",
    notTheirsDone: "Perdona la molestia. No recibirás más SMS nuestros.",
    stopped: "No más SMS",
    stoppedSure: "¿Cancelar todos nuestros SMS? Nuestras respuestas estarán solo en el chat.",
    stoppedDone: "No recibirás más SMS nuestros.",
    yes: "Sí, no más SMS",
    back: "Volver",
    gone: "Este enlace ya no funciona. Puede estar caducado, incompleto o anulado.",
    anew: "Iniciar otro chat",
    failed: "No ha funcionado. Inténtalo de nuevo en un momento.",
  },
  fr: {
    answered: "% vous a répondu.",
    open: "Ouvrir le chat",
    notTheirs: "Ce n'est pas pour moi",
    notTheirsSure:
      "Retirer votre numéro de ce chat ? Vous ne recevrez plus nos SMS et ce lien ne fonctionnera plus.",
    notTheirsDone: "Désolés du dérangement. Vous ne recevrez plus nos SMS.",
    stopped: "Arrêter les SMS",
    stoppedSure: "Arrêter tous nos SMS ? Nos réponses seront seulement dans le chat.",
    stoppedDone: "Vous ne recevrez plus nos SMS.",
    yes: "Oui, arrêter les SMS",
    back: "Retour",
    gone: "Ce lien ne fonctionne plus. Il est peut-être trop ancien, incomplet ou annulé.",
    anew: "Démarrer un autre chat",
    failed: "Cela n'a pas fonctionné. Réessayez dans un instant.",
  },
  pt: {
    answered: "% respondeu a você.",
    open: "Abrir o chat",
    notTheirs: "Isto não é para mim",
    notTheirsSure:
      "Remover seu número deste chat? Você não receberá mais nossos SMS e este link deixará de funcionar.",
    notTheirsDone: "Desculpe o incômodo. Você não receberá mais nossos SMS.",
    stopped: "Parar os SMS",
    stoppedSure: "Parar todos os nossos SMS? Nossas respostas ficarão só no chat.",
    stoppedDone: "Você não receberá mais nossos SMS.",
    yes: "Sim, parar os SMS",
    back: "Voltar",
    gone: "Este link não funciona mais. Pode estar vencido, incompleto ou cancelado.",
    anew: "Iniciar outro chat",
    failed: "Não deu certo. Tente de novo em instantes.",
  },
  ar: {
    answered: "وصلك رد من %.",
    open: "فتح الدردشة",
    notTheirs: "هذه الرسالة ليست لي",
    notTheirsSure: "إزالة رقمك من هذه الدردشة؟ لن تصلك منا رسائل نصية أخرى وسيتوقف هذا الرابط.",
    notTheirsDone: "نعتذر عن الإزعاج. لن تصلك منا رسائل نصية أخرى.",
    stopped: "إيقاف الرسائل النصية",
    stoppedSure: "إيقاف كل رسائلنا النصية؟ ستجد ردودنا في الدردشة فقط.",
    stoppedDone: "لن تصلك منا رسائل نصية أخرى.",
    yes: "نعم، أوقف الرسائل",
    back: "رجوع",
    gone: "لم يعد هذا الرابط يعمل. ربما هو قديم أو ناقص أو ملغى.",
    anew: "بدء دردشة جديدة",
    failed: "لم ينجح ذلك. يرجى المحاولة بعد قليل.",
  },
};

type WayOut = "notTheirsSure" | "notTheirsDone" | "stopped" | "stoppedSure" | "stoppedDone" | "yes";

/** What is said instead where the link came by mail. */
export const MAIL_WORDS: Record<Locale, Pick<Words, WayOut>> = {
  en: {
    notTheirsSure:
      "Take your email address out of this chat? You get no more emails from us, and this link stops working.",
    notTheirsDone: "Sorry for the trouble. You get no more emails from us.",
    stopped: "No more emails",
    stoppedSure: "End all emails from us? Our answers will be in the chat only.",
    stoppedDone: "You get no more emails from us.",
    yes: "Yes, no more emails",
  },
  de: {
    notTheirsSure:
      "Ihre E-Mail-Adresse aus diesem Chat entfernen? Sie bekommen keine E-Mails mehr von uns, und dieser Link wird ungültig.",
    notTheirsDone: "Entschuldigen Sie die Störung. Sie bekommen keine E-Mails mehr von uns.",
    stopped: "Keine E-Mails mehr",
    stoppedSure: "Alle E-Mails von uns beenden? Unsere Antworten stehen dann nur im Chat.",
    stoppedDone: "Sie bekommen keine E-Mails mehr von uns.",
    yes: "Ja, keine E-Mails mehr",
  },
  es: {
    notTheirsSure:
      "¿Quitar tu dirección de correo de este chat? No recibirás más correos nuestros y este enlace dejará de funcionar.",
    notTheirsDone: "Perdona la molestia. No recibirás más correos nuestros.",
    stopped: "No más correos",
    stoppedSure: "¿Cancelar todos nuestros correos? Nuestras respuestas estarán solo en el chat.",
    stoppedDone: "No recibirás más correos nuestros.",
    yes: "Sí, no más correos",
  },
  fr: {
    notTheirsSure:
      "Retirer votre adresse e-mail de ce chat ? Vous ne recevrez plus nos e-mails et ce lien ne fonctionnera plus.",
    notTheirsDone: "Désolés du dérangement. Vous ne recevrez plus nos e-mails.",
    stopped: "Arrêter les e-mails",
    stoppedSure: "Arrêter tous nos e-mails ? Nos réponses seront seulement dans le chat.",
    stoppedDone: "Vous ne recevrez plus nos e-mails.",
    yes: "Oui, arrêter les e-mails",
  },
  pt: {
    notTheirsSure:
      "Remover seu endereço de e-mail deste chat? Você não receberá mais nossos e-mails e este link deixará de funcionar.",
    notTheirsDone: "Desculpe o incômodo. Você não receberá mais nossos e-mails.",
    stopped: "Parar os e-mails",
    stoppedSure: "Parar todos os nossos e-mails? Nossas respostas ficarão só no chat.",
    stoppedDone: "Você não receberá mais nossos e-mails.",
    yes: "Sim, parar os e-mails",
  },
  ar: {
    notTheirsSure:
      "إزالة بريدك الإلكتروني من هذه الدردشة؟ لن تصلك منا رسائل بريد إلكتروني أخرى وسيتوقف هذا الرابط.",
    notTheirsDone: "نعتذر عن الإزعاج. لن تصلك منا رسائل بريد إلكتروني أخرى.",
    stopped: "إيقاف رسائل البريد الإلكتروني",
    stoppedSure: "إيقاف كل رسائلنا بالبريد الإلكتروني؟ ستجد ردودنا في الدردشة فقط.",
    stoppedDone: "لن تصلك منا رسائل بريد إلكتروني أخرى.",
    yes: "نعم، أوقف رسائل البريد",
  },
};
