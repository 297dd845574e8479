/** Shows why saving failed, and offers to resolve version conflicts. */
import { Problem } from "../../api/problem.ts";
import type { Site } from "../../api/types.ts";
import { queries } from "../../app/queries.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import styles from "./page.module.css";
import { siteQuery } from "./queries.ts";

interface Props {
  error: Error;
  onTheirs: (theirs: Site) => void;
  onMine: (theirs: Site) => void;
}

export function Trouble({ error, onTheirs, onMine }: Props) {
  if (!Problem.is(error) || error.status !== 409) return <Notice kind="bad">{error.message}</Notice>;
  const read = (then: (theirs: Site) => void) => () =>
    void queries.fetchQuery({ ...siteQuery, staleTime: 0 }).then(then);
  return (
    <Notice kind="bad">
      <p>Someone else changed these settings while you were editing.</p>
      <div className={styles.either}>
        <Button small onClick={read(onTheirs)}>
          Use theirs
        </Button>
        <Button small onClick={read(onMine)}>
          Keep mine
        </Button>
      </div>
    </Notice>
  );
}
