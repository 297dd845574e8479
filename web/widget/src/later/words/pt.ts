import type { Words } from "../words.ts";

export const words: Words = {
  question: "Como falamos com você se sair?",
  save: "OK",
  stay: "Vou ficar aqui",
  cancel: "Cancelar",
  change: "Alterar",
  leaveContact: "Deixar um número",
  leaveEmail: "Deixar um e-mail",
  weText: "Pode sair desta página: enviaremos um SMS para %.",
  weMail: "Pode sair desta página: escreveremos para %.",
  here: "Nossa resposta estará aqui.",
  mayReach: "Talvez também liguemos ou escrevamos: %.",
  notChanged: "Não foi possível alterar. Escreva no chat.",
  consent:
    "Ao informar seu número, você aceita receber SMS de % sobre esta solicitação. A frequência das mensagens varia. Pode haver tarifas de mensagens e dados. Responda STOP para cancelar, HELP para ajuda.",
  terms: "Termos",
  privacy: "Privacidade",
};
