/** An image that refreshes its URL when it expires. */
import { useEffect, useState } from "react";
import { useLive } from "../../../live/provider.tsx";
import type { RefreshFile } from "./use-refresh-file-url.ts";

interface Props {
  url: string | undefined;
  alt: string;
  refresh: RefreshFile;
}

export function RefreshingImage({ url, alt, refresh }: Props) {
  const [failed, setFailed] = useState<string>();
  const [loaded, setLoaded] = useState<string>();

  useEffect(() => {
    const retry = () => setFailed(undefined);
    addEventListener("online", retry);
    return () => removeEventListener("online", retry);
  }, []);

  const isOffline = useLive((state) => state.asOf !== null);
  useEffect(() => {
    if (!isOffline) {
      setFailed(undefined);
    }
  }, [isOffline]);

  const handleError = async () => {
    await refresh().catch(() => undefined);
    // Has no effect if the refresh produced a new URL.
    setFailed(url);
  };

  // On a stalled network, the image would neither load nor fail.
  if (isOffline && loaded !== url) {
    return <span>Reconnect to view this photo.</span>;
  }
  if (failed === url) {
    return <span>Couldn't load this photo. Try opening it again in a moment.</span>;
  }
  return <img src={url} alt={alt} draggable={false} onLoad={() => setLoaded(url)} onError={handleError} />;
}
