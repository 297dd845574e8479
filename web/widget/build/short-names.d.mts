export const INNER: string[];
