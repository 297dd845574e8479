/** Malicious inputs that must render as plain text. */
export const XSS_PAYLOADS = [
  "<script>window.hit=1</script>",
  "<img src=x onerror=window.hit=1>",
  "<svg/onload=window.hit=1>",
  '"><iframe srcdoc="<script>parent.hit=1</script>">',
  "javascript:window.hit=1",
  'https://x.example/"onmouseover="window.hit=1',
  "{{constructor.constructor('window.hit=1')()}}",
  "<a href='javascript:window.hit=1'>click</a>",
  "\u202e<b>bold</b>\u2066",
  "&lt;script&gt;window.hit=1&lt;/script&gt;",
  "</textarea></title></style></script><script>window.hit=1</script>",
  "<math><mtext></p><style><img src onerror=window.hit=1>",
  "'-window.hit=1-'",
  "`$" + "{window.hit=1}`",
  "data:text/html,<script>parent.hit=1</script>",
  "__proto__",
] as const;
