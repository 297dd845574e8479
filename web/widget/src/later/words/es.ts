import type { Words } from "../words.ts";

export const words: Words = {
  question: "¿Cómo te contactamos si te vas?",
  save: "Aceptar",
  stay: "Me quedo aquí",
  cancel: "Cancelar",
  change: "Cambiar",
  leaveContact: "Dejar un número",
  leaveEmail: "Dejar un correo",
  weText: "Puedes salir de esta página: enviaremos un SMS al %.",
  weMail: "Puedes salir de esta página: escribiremos a %.",
  here: "Nuestra respuesta estará aquí.",
  mayReach: "Quizá también te llamemos o escribamos: %.",
  notChanged: "No pudimos cambiarlo. Escríbelo en el chat.",
  consent:
    "Al dar tu número aceptas recibir SMS de % sobre esta solicitud. La frecuencia de los mensajes varía. Pueden aplicarse tarifas de mensajes y datos. Responde STOP para cancelar, HELP para obtener ayuda.",
  terms: "Condiciones",
  privacy: "Privacidad",
};
