import type { Strings } from "../strings.ts";

export const words: Strings = {
  question: "كيف يمكننا التواصل معك؟",
  save: "تم",
  stay: "سأنتظر هنا",
  cancel: "إلغاء",
  change: "تغيير",
  leaveContact: "اترك رقمك",
  leaveEmail: "اترك بريدك الإلكتروني",
  weText: "إذا غادرت، سنرد برسالة نصية إلى %.",
  // No full stop after an address: where it wraps, the dot would stand in the middle of it.
  weMail: "إذا غادرت، سنرد بالبريد الإلكتروني إلى %",
  here: "سنرد عليك هنا.",
  mayReach: "قد نتواصل معك أيضًا عبر %",
  notChanged: "تعذّر حفظ بيانات التواصل. يرجى إرسالها في الدردشة.",
  consent:
    "بكتابة رقمك توافق على رسائل نصية من % بشأن هذا الطلب. يختلف عدد الرسائل. قد تُطبق رسوم الرسائل والبيانات. أرسل STOP للإيقاف أو HELP للمساعدة.",
  terms: "الشروط",
  privacy: "الخصوصية",
};
