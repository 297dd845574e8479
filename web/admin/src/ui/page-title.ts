/** The document title: the page name, prefixed with a count of pending items. */
import { useEffect } from "react";

let name = "";
let count = 0;

function write(): void {
  const page = name ? `${name} · Deskbell` : "Deskbell";
  document.title = count > 0 ? `(${count}) ${page}` : page;
}

export function usePageTitle(title: string): void {
  useEffect(() => {
    name = title;
    write();
    return () => {
      name = "";
      write();
    };
  }, [title]);
}

export function useTitleCount(next: number): void {
  useEffect(() => {
    count = next;
    write();
    return () => {
      count = 0;
      write();
    };
  }, [next]);
}
