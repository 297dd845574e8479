/** Where a download is. A plain link leads there, so that the browser writes it to the disk as it comes. */

interface Options {
  /** With `to`: only the chats that Numbers counts for these days. */
  from?: string;
  to?: string;
  /** Only chats come as JSON, too. */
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

/** Not by `ui/locale.ts`: a spreadsheet follows this computer, whatever the company's country is. */
function writesDecimalComma(): boolean {
  return (1.5).toLocaleString(navigator.language).includes(",");
}
