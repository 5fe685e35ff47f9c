/** A map of texts that the reader has typed but not run. It outlasts a reload of the tab, if the browser lets the page store it. */
function storedDrafts(kind) {
  const place = `${kind} ${location.pathname}`, drafts = new Map();
  try {
    JSON.parse(sessionStorage.getItem(place))?.forEach(entry => drafts.set(...entry));
  } catch { /* the browser has stored nothing */ }

  /** Stores a text, or forgets the draft if the text is already part of the present run. */
  drafts.keep = (key, text, hasRun) => {
    if (hasRun) drafts.delete(key); else drafts.set(key, text);
    try {
      sessionStorage.setItem(place, JSON.stringify([...drafts]));
    } catch {
      addEventListener('beforeunload', event => drafts.size && event.preventDefault());
    }
  };
  return drafts;
}
