/** Code-splitting helpers that keep a failed chunk from breaking the page. */
import { Component, type ReactNode, Suspense } from "react";

/** Browsers cache failed imports until the page reloads. */
export class MissingPart extends Error {}

/** Wraps a dynamic import so it rejects with `ChunkLoadError`. */
export function part<Module>(load: () => Promise<Module>): () => Promise<Module> {
  return () =>
    load().catch((cause: unknown) => {
      throw new MissingPart("failed to load module", { cause });
    });
}

interface Props {
  onMissing?: () => void;
  children: ReactNode;
}

/** Renders nothing while a chunk is loading, or if it fails. */
export class Late extends Component<Props, { missing: boolean }> {
  override state = { missing: false };

  static getDerivedStateFromError() {
    return { missing: true };
  }

  override componentDidCatch(): void {
    this.props.onMissing?.();
  }

  override render(): ReactNode {
    return this.state.missing ? null : <Suspense fallback={null}>{this.props.children}</Suspense>;
  }
}
