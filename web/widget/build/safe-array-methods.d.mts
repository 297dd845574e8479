export function some<T>(list: T[], test: (item: T, index: number) => unknown): boolean;
export function forEach<T>(list: T[], action: (item: T, index: number) => unknown): void;
export function push<T>(list: T[], ...items: T[]): number;
export function pushAll<T>(list: T[], items: T[]): number;
export function map<T, U>(list: T[], transform: (item: T, index: number) => U): U[];
export function filter<T>(list: T[], test: (item: T) => unknown): T[];
export function shift<T>(list: T[]): T | undefined;
export function sort<T>(list: T[], compare: (a: T, b: T) => number): T[];
