/** The link finder lives outside this package because the MIT-licensed widget shares it. */
export { findLinks as linkify, findPhoneNumbers } from "../../../links/find-links.ts";
