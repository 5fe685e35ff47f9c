/**
 * The reader's work on each scenario: the last state that has run. A state consists of a name, a base text and settings.
 *
 * A link, the page's own run and the way back to the original replace the work on the screen. The work is then set aside, and a button
 * restores it.
 *
 * @param originalOf returns the text that the page brings for a name
 * @param open runs a state
 */
function storedWork(parent, originalOf, open) {
  const latest = storedMap('work'), setAside = storedMap('earlier work');
  const isSame = (one, other) => one.base === other.base && JSON.stringify(one.settings) === JSON.stringify(other.settings);
  const original = name => ({name, base: originalOf(name), settings: {}});
  let shown;

  /** Opens a state, and sets the present work aside in place of that state. */
  function replaceBy(state) {
    const work = latest.get(state.name);
    if (work && !isSame(work, state)) setAside.keep(state.name, work);
    open(state);
  }

  const button = (textContent, title, onclick) => make('button', parent, {type: 'button', hidden: true, textContent, title, onclick});
  const reset = button('Reset', 'back to the original scenario; your work can be restored', () => replaceBy(original(shown.name)));
  const restore = button('Restore your work', 'your earlier changes of this scenario', () => replaceBy(setAside.get(shown.name)));

  /** Notes the state on the screen. A state that a link or the page has given is no work of the reader. */
  function show({name, base, settings}, isGiven) {
    shown = {name, base, settings};
    const isOriginal = isSame(shown, original(name)), work = latest.get(name);
    if (!isGiven) latest.keep(name, isOriginal ? undefined : shown);
    else if (work && !isSame(work, shown)) setAside.keep(name, work);
    if (!isGiven && setAside.has(name) && isSame(setAside.get(name), shown)) setAside.keep(name, undefined);
    reset.hidden = isOriginal || originalOf(name) === undefined;
    restore.hidden = !setAside.has(name) || isSame(setAside.get(name), shown);
  }

  return {show, of: name => latest.get(name)};
}
