/** Parts of the program that are loaded when they are first needed. One that cannot be loaded takes nothing else with it. */
import { Component, type ReactNode, Suspense } from "react";

/** Browsers remember what they failed to load: it stays missing until the whole page is loaded anew. */
export class MissingPart extends Error {}

/** An import that fails with a `MissingPart`. */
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

/** Shows nothing in place of a part that is on its way or missing. */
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
