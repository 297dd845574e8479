import type { Strings } from "../strings.ts";

export const strings: Strings = {
  question: "¿Te resultó útil este chat?",
  good: "Sí",
  bad: "No",
  more: "¿Quieres añadir algo?",
  thanks: "Gracias.",
  thanksForComment: "Gracias por tu comentario.",
  replyHint: "Si necesitas una respuesta, escríbenos abajo.",
  review: "Dejar una reseña",
  transcript: "Recibir el chat por correo",
  endsAtReply: "La transcripción termina en nuestra última respuesta, sin lo que escribiste después.",
  emailQueued: "Enviaremos el chat a %",
  notSent: "No se envió. Revisa tu conexión e inténtalo de nuevo.",
  notSaved: "No pudimos guardar tu opinión. Envíala por el chat.",
  emailFailed: "No pudimos enviar el correo. Pídenos una copia en el chat.",
  tooOften: "Aún no podemos enviar otra copia. Inténtalo más tarde o pídela en el chat.",
};
