/** 32 random bytes in base64url. */
export function generateVisitorToken(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  const text = String.fromCharCode(...bytes);
  return btoa(text).replace(/\+/g, "-").replace(/\//g, "_").replace("=", "");
}
