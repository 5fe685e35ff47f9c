// The address of the page leads to a moment of the run.

function rememberView(view) {
  const {run, hiddenNames, hiddenNodes, byOrder, from, to, selected, query} = view;
  const state = new URLSearchParams({from: Math.round(from), to: Math.round(to)});
  const scenario = new URLSearchParams(location.hash.slice(1)).get('scenario'); // of a page that can run another one
  if (scenario) state.set('scenario', scenario);
  if (byOrder) state.set('axis', 'events');
  if (selected >= 0) state.set('event', selected);
  if (query) state.set('search', query);
  const hidden = [...run.nodes.filter((_, i) => hiddenNodes[i]), ...run.names.filter((_, i) => hiddenNames[i])];
  if (hidden.length) state.set('hide', hidden.join(','));
  history.replaceState(null, '', '#' + state);
}

/** Returns whether the address has a view. */
function recallView(view, go) {
  const {run, hiddenNames, hiddenNodes} = view;
  const state = new URLSearchParams(location.hash.slice(1));
  const [a, b] = [Number(state.get('from')), Number(state.get('to'))];
  if (!state.has('to') || !(b > a)) return false;
  view.byOrder = state.get('axis') === 'events';
  for (const name of (state.get('hide') || '').split(',')) {
    if (run.nodes.includes(name)) hiddenNodes[run.nodes.indexOf(name)] = 1;
    if (run.names.includes(name)) hiddenNames[run.names.indexOf(name)] = 1;
  }
  go.arrange();
  go.find(state.get('search') || '');
  go.setRange(a, b);
  const event = Number(state.get('event'));
  go.select(state.has('event') && event < run.kind.length ? event : -1, false);
  return true;
}
