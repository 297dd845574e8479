/** The document title: the page name, prefixed with a count of pending items. */
import { useEffect } from "react";

let name = "";
let count = 0;

function updateTitle(): void {
  const page = name ? `${name} · Deskbell` : "Deskbell";
  document.title = count > 0 ? `(${count}) ${page}` : page;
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

export function useTitleCount(next: number): void {
  useEffect(() => {
    count = next;
    updateTitle();
    return () => {
      count = 0;
      updateTitle();
    };
  }, [next]);
}
