export function rewriteArrayCalls(code: string): string;
