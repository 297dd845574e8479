import type { Words } from "../words.ts";

export const words: Words = {
  question: "كيف نتواصل معك إذا غادرت؟",
  save: "تم",
  stay: "سأبقى هنا",
  cancel: "إلغاء",
  change: "تغيير",
  leaveContact: "اترك رقمًا",
  leaveEmail: "اترك بريدك الإلكتروني",
  weText: "يمكنك مغادرة الصفحة: سنرد برسالة نصية إلى %.",
  // No full stop after an address: where it wraps, the dot would stand in the middle of it.
  weMail: "يمكنك مغادرة الصفحة: سنرد بالبريد إلى %",
  here: "سنرد عليك هنا.",
  mayReach: "قد نتصل بك أو نكتب لك أيضًا: %",
  notChanged: "تعذّر التغيير. يرجى كتابة ذلك في الدردشة.",
  consent:
    "بكتابة رقمك توافق على رسائل نصية من % بشأن هذا الطلب. يختلف عدد الرسائل. قد تُطبق رسوم الرسائل والبيانات. أرسل STOP للإيقاف أو HELP للمساعدة.",
  terms: "الشروط",
  privacy: "الخصوصية",
};
