/** The document title: the page name, prefixed with a count of pending items. */
import { useEffect } from "react";

let name = "";
let count = "";

function updateTitle(): void {
  const page = name ? `${name} · Deskbell` : "Deskbell";
  document.title = count ? `(${count}) ${page}` : page;
}

export function usePageTitle(title: string): void {
  useEffect(() => {
    name = title;
    updateTitle();
    return () => {
      name = "";
      updateTitle();
    };
  }, [title]);
}

export function useTitleCount(next: string): void {
  useEffect(() => {
    count = next;
    updateTitle();
    return () => {
      count = "";
      updateTitle();
    };
  }, [next]);
}
