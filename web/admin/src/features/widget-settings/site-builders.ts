/** Installation steps for each site builder, using its English menu names. */
export interface SiteBuilder {
  name: string;
  steps: readonly string[];
  caveat: string;
}

export const SITE_BUILDERS: readonly [SiteBuilder, ...SiteBuilder[]] = [
  {
    name: "WordPress",
    steps: [
      "Under Plugins, install and activate the free WPCode plugin.",
      "Go to Code Snippets > Header & Footer.",
      "Paste the snippet into Footer and click Save Changes.",
    ],
    caveat:
      "WordPress.com requires a paid plan that supports plugins. If you use a caching plugin, clear its cache and exclude widget.js.",
  },
  {
    name: "Wix",
    steps: [
      "In your site's dashboard, go to Settings > Custom Code.",
      "Click Add Custom Code and paste the snippet.",
      "Select All pages, Load code once, and Body - end. Click Apply.",
    ],
    caveat:
      "You need a paid plan and your own domain. Don't use “Embed HTML” in the editor, which confines the widget to a small frame.",
  },
  {
    name: "Squarespace",
    steps: [
      "Go to Website > Pages > Website Tools > Code Injection. If you don't see it, press / to search.",
      "Paste the snippet into Footer and click Save.",
    ],
    caveat:
      "You need a Core, Business, or higher plan. Basic and Personal don't support code injection. The widget won't appear at checkout.",
  },
  {
    name: "Shopify",
    steps: [
      "Go to Online Store > Themes. In your theme's ⋯ menu, select Edit code.",
      "Open theme.liquid in the layout folder.",
      "Paste the snippet just above </body> and click Save.",
    ],
    caveat: "Shopify doesn't allow the widget at checkout. If you change themes, add the snippet again.",
  },
  {
    name: "Google Tag Manager",
    steps: [
      "Go to Tags and click New. Under Tag Configuration, choose Custom HTML.",
      "Paste the snippet. Under Triggering, choose All Pages, then click Save.",
      "Click Submit, then Publish to make the widget live.",
    ],
    caveat:
      "Ad blockers and cookie banners can keep Tag Manager from loading the widget. If possible, add the snippet directly to your website.",
  },
  {
    name: "Other platforms",
    steps: [
      "Paste the snippet just above </body> on every page. In a site builder, look for “custom code” or “footer code.”",
      "Save and publish the website.",
    ],
    caveat:
      "If a plugin caches or combines scripts, exclude widget.js. A cached copy works, but won't show appearance changes until you clear the cache.",
  },
];
