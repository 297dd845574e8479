export function withoutUnused(code: string): string;
