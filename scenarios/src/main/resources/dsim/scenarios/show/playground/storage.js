/**
 * A map that outlasts the tab. Change it only with `keep`. If the browser cannot store a value, the page asks before it closes.
 *
 * @param kind tells the maps of one page apart
 */
function storedMap(kind) {
  const place = `dsim ${kind} ${location.pathname}`, unsaved = new Set();
  const read = () => new Map(JSON.parse(localStorage.getItem(place)));
  let map = new Map();
  try {
    map = read();
  } catch { /* the browser has no storage */ }
  addEventListener('beforeunload', event => unsaved.size && event.preventDefault());

  /** Stores a value, or forgets the key if the value is undefined. The other keys stay, because another tab may have changed them. */
  map.keep = (key, value) => {
    if (JSON.stringify(value) === JSON.stringify(map.get(key))) return;
    const change = target => value === undefined ? target.delete(key) : target.set(key, value);
    change(map);
    unsaved.delete(key);
    try {
      const stored = read();
      change(stored);
      localStorage.setItem(place, JSON.stringify([...stored]));
    } catch {
      if (value !== undefined) unsaved.add(key);
    }
  };
  return map;
}
