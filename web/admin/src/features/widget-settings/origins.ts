import { parseUrl } from "@deskbell/core/parse-url.ts";

type ParsedOrigin = { origin: string } | { error: string };

/** Parses user input: "www.shop.example/contact" becomes `https://www.shop.example`. */
export function parseOrigin(input: string): ParsedOrigin {
  const text = input.trim();
  if (text === "") {
    return { error: "Enter a website URL, such as https://www.shop.example." };
  }
  if (text === "*") {
    return { error: "You can't allow all websites. Add each one separately." };
  }
  if (/[\s,;]/.test(text)) {
    return { error: "Enter one website at a time, such as https://www.shop.example." };
  }

  const address = /^[a-z][a-z\d+.-]*:\/\//i.test(text) ? text : `https://${text}`;
  // `*.shop.example` matches all subdomains. Parse the rest as usual.
  const [, scheme, parent] = /^(.*:\/\/)\*\.(.*)$/.exec(address) ?? [];
  if (parent) {
    const parsed = parseOrigin(`${scheme}${parent}`);
    return "origin" in parsed ? { origin: parsed.origin.replace("://", "://*.") } : parsed;
  }

  const url = parseUrl(address);
  if (!url || url.username || url.password) {
    return { error: "Enter a valid URL, such as https://www.shop.example." };
  }
  if (url.protocol !== "https:" && url.protocol !== "http:") {
    return { error: "The URL must start with https:// or http://." };
  }
  if (!isLocalhost(url.hostname) && !/[.:]/.test(url.hostname)) {
    return { error: "Enter the full domain, such as https://www.shop.example." };
  }
  if (/[*_\s]/.test(url.hostname)) {
    return { error: "Use a wildcard only at the start of the domain, as in https://*.shop.example." };
  }

  return { origin: url.origin };
}

/** Whether traffic would cross the network unencrypted. */
export function isInsecure(origin: string): boolean {
  return origin.startsWith("http:") && !isLocalhost(new URL(origin.replace("*.", "")).hostname);
}

export function isLocalhost(hostname: string): boolean {
  return (
    hostname === "localhost" || hostname.endsWith(".localhost") || /^(127(\.\d+){3}|\[::1\])$/.test(hostname)
  );
}
