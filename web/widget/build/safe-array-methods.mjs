// Array helpers that avoid `Array.prototype`, which the host page may have patched.

export function some(list, test) {
  for (let i = 0; i < list.length; i += 1) {
    if (test(list[i], i)) {
      return true;
    }
  }
  return false;
}

export function forEach(list, action) {
  for (let i = 0; i < list.length; i += 1) {
    action(list[i], i);
  }
}

export function pushAll(list, items) {
  for (let i = 0; i < items.length; i += 1) {
    list[list.length] = items[i];
  }
  return list.length;
}

export function push(list, ...items) {
  return pushAll(list, items);
}

export function map(list, transform) {
  const result = [];
  forEach(list, (item, i) => push(result, transform(item, i)));
  return result;
}

export function filter(list, test) {
  const result = [];
  forEach(list, (item, i) => test(item, i) && push(result, item));
  return result;
}

export function shift(list) {
  const first = list[0];
  for (let i = 1; i < list.length; i += 1) {
    list[i - 1] = list[i];
  }
  if (list.length) {
    list.length -= 1;
  }
  return first;
}

/** Insertion sort: stable, and fast enough for short arrays. */
export function sort(list, compare) {
  for (let i = 1; i < list.length; i += 1) {
    const item = list[i];
    let index = i;
    for (; index && compare(list[index - 1], item) > 0; index -= 1) {
      list[index] = list[index - 1];
    }
    list[index] = item;
  }
  return list;
}
