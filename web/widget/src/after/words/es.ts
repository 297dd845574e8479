import type { Words } from "../words.ts";

export const words: Words = {
  question: "¿Te hemos ayudado?",
  good: "Sí",
  bad: "No",
  more: "¿Quieres añadir algo?",
  thanks: "Gracias.",
  thanksForWords: "Gracias. Recibimos tu comentario.",
  forAnswer: "Si necesitas una respuesta, escríbenos abajo.",
  review: "Habla de nosotros a otros",
  transcript: "Enviarme este chat",
  onItsWay: "En camino a %",
  notSent: "No se envió. Revisa tu conexión e inténtalo de nuevo.",
  notSaved: "No pudimos guardarlo. Escríbelo en el chat.",
  notMailed: "No pudimos enviarlo. Pídenoslo en el chat.",
  tooOften: "Aún no podemos enviarlo de nuevo. Inténtalo más tarde o pídenoslo en el chat.",
};
