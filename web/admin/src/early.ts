/** Runs before the app's code has loaded, so that Live Chat's data is there when the app starts. Keep it tiny. */
import { getSections, PAGE_SIZE } from "@deskbell/core/conversations/filter-and-sort.ts";
import { requestEarly } from "./api/early-responses.ts";

if (["/", "/inbox"].includes(location.pathname) && location.search === "") {
  requestEarly("/api/v1/me");
  requestEarly("/api/v1/notifications/settings");
  for (const { filter } of getSections("all", "")) {
    const query = Object.entries({ ...filter, limit: PAGE_SIZE }).map(([name, value]) => [
      name,
      String(value),
    ]);
    requestEarly(`/api/v1/conversations?${new URLSearchParams(query)}`);
  }
  // Saves the router a redirect.
  history.replaceState(history.state, "", `/inbox${location.hash}`);
  // The first use of Intl loads its data, which takes as long as drawing the list.
  setTimeout(() => new Date().toLocaleTimeString());
}
