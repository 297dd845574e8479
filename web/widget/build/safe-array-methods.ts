// Array helpers that avoid `Array.prototype`, which the host page may have patched.

export function some<T>(list: T[], test: (item: T, index: number) => unknown): boolean {
  for (let i = 0; i < list.length; i += 1) {
    if (test(list[i] as T, i)) {
      return true;
    }
  }
  return false;
}

export function forEach<T>(list: T[], action: (item: T, index: number) => unknown): void {
  for (let i = 0; i < list.length; i += 1) {
    action(list[i] as T, i);
  }
}

export function pushAll<T>(list: T[], items: T[]): number {
  for (let i = 0; i < items.length; i += 1) {
    list[list.length] = items[i] as T;
  }
  return list.length;
}

export function push<T>(list: T[], ...items: T[]): number {
  return pushAll(list, items);
}

export function map<T, U>(list: T[], transform: (item: T, index: number) => U): U[] {
  const result: U[] = [];
  forEach(list, (item, i) => push(result, transform(item, i)));
  return result;
}

export function filter<T>(list: T[], test: (item: T, index: number) => unknown): T[] {
  const result: T[] = [];
  forEach(list, (item, i) => test(item, i) && push(result, item));
  return result;
}

export function shift<T>(list: T[]): T | undefined {
  const first = list[0];
  for (let i = 1; i < list.length; i += 1) {
    list[i - 1] = list[i] as T;
  }
  if (list.length) {
    list.length -= 1;
  }
  return first;
}

/** Insertion sort: stable, and fast enough for short arrays. */
export function sort<T>(list: T[], compare: (a: T, b: T) => number): T[] {
  for (let i = 1; i < list.length; i += 1) {
    const item = list[i] as T;
    let index = i;
    for (; index && compare(list[index - 1] as T, item) > 0; index -= 1) {
      list[index] = list[index - 1] as T;
    }
    list[index] = item;
  }
  return list;
}
