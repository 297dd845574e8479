/** What can be found on each page: the anchor of its section, its label, and other words that people have for it. */
export const SETTINGS: Readonly<Record<string, readonly (readonly [string, string, string])[]>> = {
  "/numbers": [["numbers", "How long customers waited", "statistics reports analytics ratings"]],
  "/notifications": [
    ["people", "Add a phone number", "who gets a text somebody mobile sms recipient email test"],
    ["sent", "What was sent", "who was texted log sms delivered failed history"],
    ["kinds", "What is texted", "reminder new chat waiting"],
    ["quiet-hours", "Quiet hours", "night sleep no texts"],
    ["urgent-words", "Urgent words", "emergency keywords"],
    ["customers", "Texts to customers", "sms terms privacy mail"],
    ["limits", "Limits and cost", "price money spent daily budget"],
    ["preview", "What a text says", "wording"],
    ["blocked", "Blocked numbers", "spam unblock"],
  ],
  "/notifications/who-is-told": [
    ["rehearsal", "The rehearsal", "who would be texted try what if"],
    ["turns", "Taking turns", "on duty on call rota schedule shift week"],
    ["emergency", "In an emergency", "phone call ring wake escalate owner"],
    ["groups", "Groups", "department routing by page words"],
    ["desks", "Handing out chats at desks", "assign distribute round robin"],
  ],
  "/phone": [
    ["alerts", "Alerts and test alarm", "app install push notifications ring devices"],
    ["alone", "When I want to be left alone", "away my own quiet hours"],
  ],
  "/hours": [
    ["always-open", "Always open", "holidays closed days vacation"],
    ["automatic", "Automatic answers", "auto reply out of office closed message"],
    ["business", "Name, country and time zone", "business company"],
  ],
  "/website": [
    ["look", "Colour, corner and greeting", "color position language words beside button label"],
    ["beginning", "Phone number for emergencies", "ask name first form"],
    ["files", "Customers may send photos, files and voice messages", "pictures PDF upload microphone"],
    [
      "install",
      "Put it on your website",
      "install line code script WordPress Wix Squarespace Shopify Tag Manager",
    ],
    ["hidden-pages", "Not on these pages", "hide button"],
    ["websites", "Websites that may show the chat", "allowed domain"],
    ["link", "Address of the chat page", "link QR code van"],
  ],
  "/team": [["people", "Invite a colleague, change a role", "add user agent administrator remove disable"]],
  "/connections": [
    ["after-chat", "After a chat", "rating review did we help transcript copy mail"],
    ["webhooks", "Webhooks", "other programs Zapier Slack"],
    ["tokens", "Tokens for your own programs", "API key"],
    ["known-customers", "Known customers", "identity verified"],
    ["export", "Download everything", "export CSV Excel"],
  ],
  "/profile": [
    ["logging-in", "Password", "two steps code authenticator passkey log in"],
    ["browser", "Sound and dark mode", "theme light appearance keys"],
  ],
};
