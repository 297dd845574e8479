/** Builds export URLs for plain links, which let the browser stream the file to disk. */

interface Options {
  /** With `to`, limits the export to the chats that Reports counts for these dates. */
  from?: string;
  to?: string;
  /** JSON is available only for chats. */
  format?: "csv" | "json";
}

export function exportUrl(dataset: "chats" | "messages" | "everything", options: Options = {}): string {
  const path = `/api/v1/export/${dataset}`;
  if (dataset === "everything") {
    return path;
  }
  const { from, to, format } = options;
  const query = new URLSearchParams(from && to ? { from, to } : "");
  if (dataset === "chats" && format === "json") {
    query.set("format", format);
  } else if (usesDecimalComma()) {
    query.set("separator", "semicolon");
  }
  return String(query) ? `${path}?${query}` : path;
}

/** Bypasses `time/locale.ts`, because spreadsheets use the computer's locale, not the business's. */
function usesDecimalComma(): boolean {
  return (1.5).toLocaleString(navigator.language).includes(",");
}
