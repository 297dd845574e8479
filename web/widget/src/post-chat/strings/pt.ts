import type { Strings } from "../strings.ts";

export const strings: Strings = {
  question: "Este chat foi útil?",
  good: "Sim",
  bad: "Não",
  more: "Quer acrescentar algo?",
  thanks: "Obrigado.",
  thanksForComment: "Obrigado pelo seu comentário.",
  replyHint: "Se precisar de uma resposta, escreva abaixo.",
  review: "Deixar uma avaliação",
  transcript: "Receber este chat por e-mail",
  endsAtReply: "O histórico termina na nossa última resposta, sem o que você escreveu depois.",
  emailQueued: "Enviaremos o chat para %",
  notSent: "Não enviado. Verifique sua conexão e tente de novo.",
  notSaved: "Não foi possível salvar sua avaliação. Envie pelo chat.",
  emailFailed: "Não foi possível enviar o e-mail. Peça uma cópia no chat.",
  tooOften: "Ainda não podemos enviar outra cópia. Tente mais tarde ou peça no chat.",
};
