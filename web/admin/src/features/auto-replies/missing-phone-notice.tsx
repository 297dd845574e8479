/** Warns that some sentences are skipped until an emergency phone number is set. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { Notice } from "../../ui/notice.tsx";
import { siteQuery } from "../widget-settings/queries.ts";

/** Set `inNewTab` to preserve unsaved input. */
export function MissingPhoneNotice({ inNewTab = false }: { inNewTab?: boolean }) {
  const { data: site } = useQuery({ ...siteQuery, staleTime: 0, refetchOnWindowFocus: true });
  if (!site || site.emergency_phone) {
    return null;
  }
  return (
    <Notice>
      <p>
        You haven't set an emergency phone number, so sentences with {"{phone}"} are skipped.{" "}
        <Link to="/business" hash="business" target={inNewTab ? "_blank" : "_self"}>
          Add a number{inNewTab && " (new tab)"}
        </Link>
      </p>
    </Notice>
  );
}
