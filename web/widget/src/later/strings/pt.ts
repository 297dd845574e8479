import type { Strings } from "../strings.ts";

export const words: Strings = {
  question: "Como podemos falar com você?",
  save: "OK",
  stay: "Vou esperar aqui",
  cancel: "Cancelar",
  change: "Alterar",
  leaveContact: "Deixar um número",
  leaveEmail: "Deixar um e-mail",
  weText: "Se você sair, enviaremos um SMS para %.",
  weMail: "Se você sair, enviaremos um e-mail para %.",
  here: "Vamos responder por aqui.",
  mayReach: "Também podemos entrar em contato pelo %.",
  notChanged: "Não foi possível salvar seu contato. Envie pelo chat.",
  consent:
    "Ao informar seu número, você aceita receber SMS de % sobre esta solicitação. A frequência das mensagens varia. Pode haver tarifas de mensagens e dados. Responda STOP para cancelar, HELP para ajuda.",
  terms: "Termos",
  privacy: "Privacidade",
};
