// Array helpers that avoid `Array.prototype`, which the host page may have patched.

export function some(list, test) {
  for (let i = 0; i < list.length; i += 1) if (test(list[i], i)) return true;
  return false;
}

export function forEach(list, action) {
  for (let i = 0; i < list.length; i += 1) action(list[i], i);
}

export function pushAll(list, more) {
  for (let i = 0; i < more.length; i += 1) list[list.length] = more[i];
  return list.length;
}

export function push(list, ...more) {
  return pushAll(list, more);
}

export function map(list, change) {
  const changed = [];
  forEach(list, (one, i) => push(changed, change(one, i)));
  return changed;
}

export function filter(list, test) {
  const left = [];
  forEach(list, (one, i) => test(one, i) && push(left, one));
  return left;
}

export function shift(list) {
  const first = list[0];
  for (let i = 1; i < list.length; i += 1) list[i - 1] = list[i];
  if (list.length) list.length -= 1;
  return first;
}

/** Insertion sort: stable, and fast enough for short arrays. */
export function sort(list, order) {
  for (let i = 1; i < list.length; i += 1) {
    const one = list[i];
    let place = i;
    for (; place && order(list[place - 1], one) > 0; place -= 1) list[place] = list[place - 1];
    list[place] = one;
  }
  return list;
}
