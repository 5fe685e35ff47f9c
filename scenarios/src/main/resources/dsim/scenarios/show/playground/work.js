/**
 * The reader's work on each scenario: the last state that has run. A state consists of a name, a base text and settings.
 *
 * A link, the page's own run and the way back to the original replace the work on the screen. The work is then set aside, and a button
 * restores it. Work that was set aside earlier is never replaced: each press of the button restores the next older state.
 *
 * @param originalOf returns the text that the page brings for a name
 * @param open runs a state
 */
function storedWork(parent, originalOf, open) {
  const latest = storedMap('work'), setAside = storedMap('earlier work');
  const isSame = (one, other) => one.base === other.base && JSON.stringify(one.settings) === JSON.stringify(other.settings);
  const original = name => ({name, base: originalOf(name), settings: {}});
  let shown;

  const asideExcept = state => (setAside.get(state.name) ?? []).filter(each => !isSame(each, state));
  const keepAside = (name, states) => setAside.keep(name, states.length ? states : undefined);

  /** Sets the present work aside, unless it is the given state. The button restores the last state of the list first. */
  function setWorkAside(state, isNext) {
    const work = latest.get(state.name);
    if (work && !isSame(work, state)) keepAside(state.name, isNext ? [...asideExcept(work), work] : [work, ...asideExcept(work)]);
  }

  function replaceBy(state, isWorkNext) {
    setWorkAside(state, isWorkNext);
    open(state);
  }

  const button = (textContent, title, onclick) => make('button', parent, {type: 'button', hidden: true, textContent, title, onclick});
  const reset = button('Reset', 'back to the original scenario; your work can be restored', () => replaceBy(original(shown.name), true));
  const restore = button('Restore your work', 'your earlier changes of this scenario', () => replaceBy(asideExcept(shown).at(-1), false));

  /** Notes the state on the screen. A state that a link or the page has given is no work of the reader. */
  function show({name, base, settings}, isGiven) {
    shown = {name, base, settings};
    const isOriginal = isSame(shown, original(name));
    if (isGiven || isOriginal) setWorkAside(shown, true); // Undo may have led back to the original
    if (!isGiven) {
      latest.keep(name, isOriginal ? undefined : shown);
      keepAside(name, asideExcept(shown));
    }
    reset.hidden = isOriginal || originalOf(name) === undefined;
    restore.hidden = !asideExcept(shown).length;
  }

  return {show, of: name => latest.get(name)};
}
