/** Code-splitting helpers that keep a failed chunk from breaking the page. */
import { Component, type ReactNode, Suspense } from "react";

/** Browsers cache failed imports until the page reloads. */
export class ChunkLoadError extends Error {}

/** Wraps a dynamic import so it rejects with `ChunkLoadError`. */
export function lazyImport<Module>(load: () => Promise<Module>): () => Promise<Module> {
  return () =>
    load().catch((cause: unknown) => {
      throw new ChunkLoadError("failed to load module", { cause });
    });
}

interface Props {
  onLoadError?: () => void;
  children: ReactNode;
}

/** Renders nothing while a chunk is loading, or if it fails. */
export class LazyBoundary extends Component<Props, { missing: boolean }> {
  override state = { missing: false };

  static getDerivedStateFromError() {
    return { missing: true };
  }

  override componentDidCatch(): void {
    this.props.onLoadError?.();
  }

  override render(): ReactNode {
    return this.state.missing ? null : <Suspense fallback={null}>{this.props.children}</Suspense>;
  }
}
