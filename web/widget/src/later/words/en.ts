export const words = {
  question: "How do we reach you if you leave?",
  save: "OK",
  stay: "I stay here",
  cancel: "Cancel",
  change: "Change",
  leaveContact: "Leave a number",
  leaveEmail: "Leave an email address",
  weText: "Leave this page if you like: we text %.",
  weMail: "Leave this page if you like: we write to %.",
  here: "Our answer will be here.",
  mayReach: "We may also call or write: %.",
  notChanged: "We could not change that. Please write it in the chat.",
  consent:
    "By giving your number you agree to text messages from % about this request. Message frequency varies. Message and data rates may apply. Reply STOP to end, HELP for help.",
  terms: "Terms",
  privacy: "Privacy",
};
