export type Read = { origin: string } | { wrong: string };

/** Parses user input: "www.shop.example/contact" becomes `https://www.shop.example`. */
export function readOrigin(typed: string): Read {
  const text = typed.trim();
  if (text === "") return { wrong: "Enter a website URL, such as https://www.shop.example." };
  if (text === "*") return { wrong: "You can't allow all websites. Add each one separately." };
  const address = /^[a-z][a-z\d+.-]*:\/\//i.test(text) ? text : `https://${text}`;
  // `*.shop.example` matches all subdomains. Parse the rest as usual.
  const [, scheme, parent] = /^(.*:\/\/)\*\.(.*)$/.exec(address) ?? [];
  if (parent) {
    const below = readOrigin(`${scheme}${parent}`);
    return "origin" in below ? { origin: below.origin.replace("://", "://*.") } : below;
  }
  const url = parse(address);
  if (!url || url.username || url.password)
    return { wrong: "Enter a valid URL, such as https://www.shop.example." };
  if (url.protocol !== "https:" && url.protocol !== "http:")
    return { wrong: "The URL must start with https:// or http://." };
  if (!isLocal(url.hostname) && !url.hostname.includes("."))
    return { wrong: "Enter the full domain, such as https://www.shop.example." };
  if (/[*_\s]/.test(url.hostname))
    return { wrong: "Use a wildcard only at the start of the domain, as in https://*.shop.example." };
  return { origin: url.origin };
}

function parse(text: string): URL | null {
  return URL.canParse(text) ? new URL(text) : null;
}

/** Whether traffic would cross the network unencrypted. */
export function isUnsafe(origin: string): boolean {
  return origin.startsWith("http:") && !isLocal(new URL(origin.replace("*.", "")).hostname);
}

export function isLocal(hostname: string): boolean {
  return hostname === "localhost" || hostname.endsWith(".localhost") || /^(127\.|\[)/.test(hostname);
}
