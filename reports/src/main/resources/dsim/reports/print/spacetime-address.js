// The address of the page leads to a moment of the run.

/** The parameters in the fragment of an address. */
const readAddress = (url = location.href) => new URLSearchParams(new URL(url).hash.slice(1));

/** The address with which the page was opened. A diagram replaces it as soon as it is drawn. */
const firstAddress = readAddress();

/** Whether an address has its last parameter. Otherwise, it is empty or was cut short. */
const isWhole = address => Number(address.get('to')) > Number(address.get('from'));

const CUT_LINK = 'The link was cut short. This page shows its run, but not its moment.';
const isCut = address => String(address) !== '' && !isWhole(address);

/**
 * Writes the address of a view.
 *
 * @param scenario identifies the run, if the page can show other runs too
 * @param still the instant and the step at which the player stands; undefined while it plays
 */
function rememberView(view, scenario, still) {
  const {run, hiddenNames, hiddenNodes, byOrder, from, to, selected, query} = view;
  const address = new URLSearchParams();
  if (scenario) address.set('scenario', scenario);
  if (still) address.set('at', still.nanos);
  if (still?.step >= 0) address.set('step', still.step);
  if (byOrder) address.set('axis', 'events');
  if (selected >= 0) address.set('event', selected);
  if (query) address.set('search', query);
  const hidden = [...run.nodes.filter((_, i) => hiddenNodes[i]), ...run.names.filter((_, i) => hiddenNames[i])];
  if (hidden.length) address.set('hide', hidden.join(','));
  address.set('from', Math.round(from));
  address.set('to', Math.round(to));
  history.replaceState(null, '', '#' + address);
}

/** Shows the view of a whole address. */
function recallView(address, view, go, player) {
  const {run, hiddenNames, hiddenNodes} = view, hidden = (address.get('hide') ?? '').split(',');
  const number = name => /^\d+$/.test(address.get(name)) ? Number(address.get(name)) : -1;
  view.byOrder = address.get('axis') === 'events';
  run.nodes.forEach((name, i) => hiddenNodes[i] = hidden.includes(name));
  run.names.forEach((name, i) => hiddenNames[i] = hidden.includes(name));
  go.arrange();
  go.find(address.get('search') ?? '');
  go.select(number('event') < run.kind.length ? number('event') : -1, false);
  if (number('at') >= 0) player.seek(number('at'), number('step'));
  go.setRange(Number(address.get('from')), Number(address.get('to')));
}

/** Returns a function that asks for an action. The action follows at once, but at most once in an interval. */
function throttled(action, millis) {
  let isAsked = false, last = -Infinity;
  return () => {
    if (isAsked) return;
    isAsked = true;
    setTimeout(() => {
      [isAsked, last] = [false, performance.now()];
      action();
    }, Math.max(0, last + millis - performance.now()));
  };
}
