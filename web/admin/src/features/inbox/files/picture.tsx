/** An image that refreshes its URL when it expires. */
import { useEffect, useState } from "react";
import { useLive } from "../../../live/provider.tsx";
import type { Renew } from "./use-renew.ts";

interface Props {
  address: string | undefined;
  alt: string;
  renew: Renew;
}

export function Picture({ address, alt, renew }: Props) {
  const [failed, setFailed] = useState<string>();
  const [loaded, setLoaded] = useState<string>();
  useEffect(() => {
    const again = () => setFailed(undefined);
    addEventListener("online", again);
    return () => removeEventListener("online", again);
  }, []);
  const isCut = useLive((state) => state.asOf !== null);
  useEffect(() => {
    if (!isCut) setFailed(undefined);
  }, [isCut]);
  const mend = async () => {
    await renew().catch(() => undefined);
    // Has no effect if the refresh produced a new URL.
    setFailed(address);
  };
  // On a stalled network, the image would neither load nor fail.
  if (isCut && loaded !== address) return <span>Reconnect to view this photo.</span>;
  if (failed === address) return <span>Couldn't load this photo. Try opening it again in a moment.</span>;
  return <img src={address} alt={alt} draggable={false} onLoad={() => setLoaded(address)} onError={mend} />;
}
