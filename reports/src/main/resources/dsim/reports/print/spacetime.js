/**
 * A space-time diagram in an element. The function show(bytes) of the result draws a run, also one after another.
 *
 * @param link called with the view whenever it changes; the other diagram of a comparison follows it
 */
function spaceTime(root, link = () => {}) {
  const COMPARED = 3e5; // the most events of runs that are compared
  const heading = root.previousElementSibling?.closest('h2')?.textContent; // tells the diagrams of a comparison apart
  root.replaceChildren();
  const cutLink = make('p', root, {className: 'cut-link', role: 'alert', hidden: true, textContent: CUT_LINK});
  const player = createPlayer(root, isPaper => screen.colours(isPaper), followPlayer);
  const tools = make('div', root, {className: 'row tools'});
  const search = make('input', tools, {type: 'search', placeholder: 'Search, such as type:Election from:p3 drop:yes'});
  search.setAttribute('aria-label', 'Search events');
  const matches = make('output', tools);
  const button = (text, title, onclick) => make('button', tools, {type: 'button', textContent: text, title, onclick});
  const failure = button('Next failure', 'key !', () => go.nextFailure());
  button('Whole run', 'key 0', () => go.fit());
  const axis = button('', 'key o', () => go.switchAxis());
  button('Save SVG', 'the visible part as a drawing', () => screen.save('svg', heading));
  button('Save PNG', 'the visible part as an image', () => screen.save('png', heading));
  button('Keys', 'key ?', () => keys.showModal());
  const legend = make('div', root, {className: 'row'});
  const plot = make('div', root, {className: 'plot'});
  const canvas = make('canvas', plot, {tabIndex: 0, className: 'drawing'});
  canvas.setAttribute('role', 'img');
  const cursor = make('div', plot, {className: 'cursor', hidden: true});
  const hint = make('p', root, {textContent: 'This space-time diagram has a row for each node, and time runs to the right. An arrow is a message; '
      + 'a cross ends one that was lost. It has no head if its receiver has not read it. '
      + 'Diamonds are what nodes report, circles are timers. A coloured part of a row is a role, such as '
      + 'leader; a grey one is a node that is down. Yellow marks the trail of a failure.', className: 'hint'});
  const aboutOthers = make('span', hint);
  const detail = make('div', root, {className: 'detail'});
  detail.setAttribute('aria-live', 'polite');
  const keys = keysDialog(root);

  const view = createView(), screen = createScreen(view, canvas, () => view.run && placeCursor());
  const go = createNavigation(view, {change: onChange, select: onSelect, arrange: onArrange, find: onFind, failure: player.seek});
  const rememberSoon = throttled(() => diagram.remember(), 350); // browsers refuse more frequent changes of the address
  let now = -1, wasPlaying = false, isInSight = false;
  addEventListener('hashchange', event => diagram.onaddress(readAddress(event.newURL)));
  new IntersectionObserver(entries => isInSight = entries.at(-1).isIntersecting, {threshold: 0.2}).observe(canvas);
  ['pointerdown', 'wheel', 'keydown'].forEach(input => canvas.addEventListener(input, event => event.key === ' ' || player.pause()));
  player.onmessage = player.onrow = event => go.select(event);
  listenToKeys(view, go, screen.redraw, {root, canvas, search, keys});
  listenToPointer(view, go, canvas);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
    if (view.run) go.arrange();
    player.recolour();
  });
  root.inert = true; // until there is a run

  /** Keeps the time of the player in sight, while that plays or the reader moves it. */
  function followPlayer(nanos, isMoved, isPlaying) {
    if (!isPlaying || !wasPlaying) rememberSoon();
    wasPlaying = isPlaying;
    const place = view.ofTime(nanos), isAdvancing = now >= 0 && nanos > now;
    now = nanos;
    if ((isMoved || isAdvancing && isInSight) && (place < view.from || place > view.to)) go.move(place - view.from - (view.to - view.from) / 10);
    placeCursor();
  }

  function placeCursor() {
    const x = view.toX(view.ofTime(now));
    cursor.hidden = now < 0 || x < view.left || x > view.width - 2;
    cursor.style.left = x + 'px';
  }

  function refresh() {
    placeCursor();
    const name = view.byOrder ? 'Axis: a step for each event' : 'Axis: real time';
    if (axis.textContent !== name) axis.textContent = name;
    screen.redraw();
  }

  function onChange() {
    refresh();
    rememberSoon();
    link(view);
  }

  function onSelect() {
    const {run, selected} = view;
    if (selected >= 0 && !root.inert) player.seek(run.time[selected]);
    describe(view, go, detail);
    const message = selected < 0 || run.isLocal(selected) ? '' : identity(run, run.origin(selected));
    diagram.onselect(selected, message.includes('#') ? message : '', detail);
  }

  function onArrange() {
    fillLegend(view, go, legend, screen.colours(false));
    onFind();
  }

  function onFind() {
    const count = view.found?.reduce((sum, _, event) => sum + go.isMatch(event), 0);
    if (count === undefined) setText(matches, '');
    else setText(matches, count ? `${count.toLocaleString('en')} found` : 'nothing found');
  }

  function recall(address) {
    cutLink.hidden = !isCut(address) || !!document.querySelector('.live'); // a page with the simulator also checks the run of the link
    if (!view.run || !isWhole(address)) return;
    recallView(address, view, go, player);
    search.value = view.query;
  }

  function load(bytes, isVariant = false) {
    root.inert = true;
    screen.resize();
    go.load(readRun(bytes), isVariant);
    aboutOthers.textContent = view.run.scene.elsewhere?.length
        ? ' dsim cannot see whether a message arrives in another program, so such an arrow only shows when it was sent.' : '';
    failure.hidden = !view.run.marks.some(mark => mark.isFailure);
  }

  /** Plays the run that was loaded, from an instant or else from its own beginning. */
  function play(nanos) {
    root.inert = false;
    now = -1;
    player.show(view.run, nanos);
  }

  const diagram = {
    player,
    /** Called with the selected event, the identity of its message if it is one, and the element that describes it. */
    onselect() {},
    /** Called when the reader has opened another address of this page. */
    onaddress: recall,
    /** Identifies the run in the address, on a page that can show other runs too. */
    scenario: '',
    /** Brings the address of the page up to date. */
    remember: () => rememberView(view, diagram.scenario, player.still()),
    /** Draws a run: the bytes of SpaceTimePage.data. Opens as an address says, or at the first failed check. */
    show(bytes, address = readAddress()) {
      load(bytes);
      go.openAtStart();
      play();
      recall(address);
    },
    /**
     * Draws the next run of a scenario that was changed. The selected event stays in sight if it still happens at its time; otherwise
     * the same time does. Returns the differences, or null if the runs are too long.
     */
    change(bytes) {
      const {run: before, selected, from, to, scroll} = view;
      const middle = (from + to) / 2, nanos = view.timeAt(middle);
      const origin = before.origin(selected), place = view.position(origin);
      load(bytes, true);
      const run = view.run, anchor = selected < 0 ? -1 : counterpart(run, before, origin);
      go.move(anchor < 0 ? view.ofTime(nanos) - middle : view.position(anchor) - place);
      go.scrollBy(scroll);
      go.select(anchor);
      const current = [before, run].every(each => each.kind.length < COMPARED && !each.lacksTexts) && outcomes(run);
      const same = current && selected >= 0 && current.get(keyOf(before, selected));
      if (same) go.select(same.events[before.isEnd(selected) ? 1 : 0], anchor >= 0);
      play(now);
      return current ? compare(run, outcomes(before), current) : null;
    },
    /** Selects an event and brings it into sight. */
    select: go.select,
    /** The number of events up to an instant, or of all. */
    size: (nanos = Infinity) => first(view.run.kind.length, i => view.run.time[i] > nanos),
    /** When an event happened, in nanoseconds. */
    time: event => view.run.time[event],
    /** The node of an event. */
    node: event => view.run.nodes[view.run.node[event]],
    /** The latest start, crash, pause or resume of a node up to an instant, or undefined if the node has not started by then. */
    lastChange(node, nanos) {
      const {run} = view;
      return run.kinds[run.kind[run.changes.findLast(i => diagram.node(i) === node && run.time[i] <= nanos)]];
    },
    /** The first instant after an event, for a crash of its node; -1 if the node is down or the run is over. */
    crashTime(event) {
      const at = view.run.time[event], isUp = (diagram.lastChange(diagram.node(event), at) ?? 'crash') !== 'crash';
      return isUp && at < view.run.end ? at + 1 : -1; // a fault precedes all other events of its instant
    },
    /** Brings an instant into sight. */
    centre: nanos => go.centre(nanos),
    /** Shows the same part as another diagram. */
    follow({from, to, byOrder}) {
      if (view.run) {
        Object.assign(view, {from, to, byOrder});
        refresh();
      }
    },
    /** The visible part as data, for scripts and tests: its centre in nanoseconds or events, and the identities of its messages. */
    visible() {
      const {run, from, to, selected} = view, messages = [];
      view.eachArrow(a => messages.push(identity(run, run.from[a])));
      return {centre: (from + to) / 2, from, to, messages, selected: selected < 0 ? '' : sentence(run, selected)};
    },
  };
  return diagram;
}

const diagrams = window.diagrams = [];
for (const element of document.querySelectorAll('.spacetime')) {
  const data = element.querySelector('script').textContent;
  const index = diagrams.length;
  diagrams.push(spaceTime(element, view => diagrams.forEach((other, i) => i === index || other.follow(view))));
  const showsOtherRun = document.querySelector('.live') && firstAddress.has('scenario'); // the simulator of the page will compute it
  if (data && !showsOtherRun) unpack(data).then(bytes => diagrams[index].show(bytes))
      .catch(error => element.textContent = `This browser cannot draw the diagram (${error}). Chromium 80, Firefox 113 and Safari 16.4 can.`);
}
