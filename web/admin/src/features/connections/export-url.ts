/** Builds export URLs for plain links, which let the browser stream the file to disk. */

interface Options {
  /** With `to`, limits the export to the chats that Reports counts for these dates. */
  from?: string;
  to?: string;
  /** JSON is available only for chats. */
  format?: "csv" | "json";
}

export function exportUrl(what: "chats" | "messages" | "everything", options: Options = {}): string {
  const path = `/api/v1/export/${what}`;
  if (what === "everything") return path;
  const { from, to, format } = options;
  const query = new URLSearchParams(from && to ? { from, to } : "");
  if (what === "chats" && format === "json") query.set("format", format);
  else if (writesDecimalComma()) query.set("separator", "semicolon");
  return String(query) ? `${path}?${query}` : path;
}

/** Bypasses `ui/locale.ts`, because spreadsheets use the computer's locale, not the business's. */
function writesDecimalComma(): boolean {
  return (1.5).toLocaleString(navigator.language).includes(",");
}
