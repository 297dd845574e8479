import type { Strings } from "../strings.ts";

export const words: Strings = {
  question: "¿Cómo podemos contactarte?",
  save: "Aceptar",
  stay: "Espero aquí",
  cancel: "Cancelar",
  change: "Cambiar",
  leaveContact: "Dejar un número",
  leaveEmail: "Dejar un correo",
  weText: "Si sales, te enviaremos un SMS al %.",
  weMail: "Si sales, te enviaremos un correo a %.",
  here: "Te responderemos aquí.",
  mayReach: "También podríamos contactarte a través de %.",
  notChanged: "No pudimos guardar tus datos. Envíalos por el chat.",
  consent:
    "Al dar tu número aceptas recibir SMS de % sobre esta solicitud. La frecuencia de los mensajes varía. Pueden aplicarse tarifas de mensajes y datos. Responde STOP para cancelar, HELP para obtener ayuda.",
  terms: "Condiciones",
  privacy: "Privacidad",
};
