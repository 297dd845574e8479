/** Shows why saving failed, and offers to resolve version conflicts. */
import { Problem } from "../../api/problem.ts";
import type { Site } from "../../api/types.ts";
import { queryClient } from "../../app/query-client.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { siteQuery } from "./queries.ts";

interface Props {
  error: Error;
  onTheirs: (theirs: Site) => void;
  onMine: (theirs: Site) => void;
}

export function SaveError({ error, onTheirs, onMine }: Props) {
  if (!Problem.is(error) || error.status !== 409) return <Notice kind="bad">{error.message}</Notice>;
  const withLatest = (callback: (theirs: Site) => void) => () =>
    void queryClient.fetchQuery({ ...siteQuery, staleTime: 0 }).then(callback);
  return (
    <Notice kind="bad">
      <p>Someone else changed these settings while you were editing.</p>
      <div className={styles.either}>
        <Button small onClick={withLatest(onTheirs)}>
          Use theirs
        </Button>
        <Button small onClick={withLatest(onMine)}>
          Keep mine
        </Button>
      </div>
    </Notice>
  );
}
