export const words = {
  question: "How can we reach you?",
  save: "OK",
  stay: "I'll wait here",
  cancel: "Cancel",
  change: "Change",
  leaveContact: "Leave a number",
  leaveEmail: "Leave an email address",
  weText: "If you leave, we'll text you at %.",
  weMail: "If you leave, we'll email you at %.",
  here: "We'll reply here.",
  mayReach: "We may also contact you at %.",
  notChanged: "Couldn't save your contact info. Please send it in the chat.",
  consent:
    "By giving your number you agree to text messages from % about this request. Message frequency varies. Message and data rates may apply. Reply STOP to end, HELP for help.",
  terms: "Terms",
  privacy: "Privacy",
};
