import type { Words } from "../words.ts";

export const words: Words = {
  question: "Conseguimos ajudar você?",
  good: "Sim",
  bad: "Não",
  more: "Quer acrescentar algo?",
  thanks: "Agradecemos.",
  thanksForWords: "Agradecemos. Recebemos seu comentário.",
  forAnswer: "Se precisar de uma resposta, escreva abaixo.",
  review: "Fale de nós para outras pessoas",
  transcript: "Receber este chat por e-mail",
  onItsWay: "A caminho de %",
  notSent: "Não enviado. Verifique sua conexão e tente de novo.",
  notSaved: "Não foi possível salvar. Escreva no chat.",
  notMailed: "Não foi possível enviar. Peça no chat.",
  tooOften: "Ainda não podemos enviar de novo. Tente mais tarde ou peça no chat.",
};
