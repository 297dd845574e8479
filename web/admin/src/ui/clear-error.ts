/** Clears a mutation's error after an edit. Resetting one that's running would lose its result, so it could be sent twice. */
export function clearError(mutation: { error: Error | null; reset: () => void }): void {
  if (mutation.error) {
    mutation.reset();
  }
}
