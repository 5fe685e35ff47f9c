/** How the types of messages are drawn, by their names. The two diagrams of a comparison share them. */
const messageStyles = new Map();

/** The colour and the mark follow from a type's name, so that they are the same on every page. No two types share a mark or a line. */
function newStyle(type, isHeartbeat) {
  const others = [...messageStyles.values()], bold = others.filter(style => !style.isHeartbeat).length;
  const dashes = isHeartbeat ? [HEARTBEAT_DASH] : DASHES.map((_, i) => DASHES[(bold + i) % DASHES.length]);
  const freeDash = look => dashes.find(dash => !others.some(style => style.look % 6 === look % 6 && style.dash === dash));
  const hasFreeLine = [0, 1, 2, 3, 4, 5].some(freeDash);
  // With this factor, the main types of the shipped algorithms differ in colour.
  let look = [...type.toUpperCase()].reduce((hash, letter) => (hash * 32630 + letter.codePointAt(0)) % 1000003, 0) % 36;
  while (others.some(style => style.look === look) || hasFreeLine && !freeDash(look)) look++;
  return {look, isHeartbeat, dash: freeDash(look) ?? dashes[0]};
}

/**
 * Changes a view: moves, zooms, selects, searches.
 *
 * @param on its functions are called after a change of the selection (select), of what is hidden (arrange), of the search (find),
 *     and of anything (change), and with the time of a failure that the reader has asked for (failure)
 */
function createNavigation(view, on) {
  const LEFT_MAX = 150, ROW_MIN = 6, ROW_MAX = 64;
  const {position, ofTime, placeOf, timeAt, end, toY, height, isHidden, isFaint} = view;
  let opened = null; // the last mark that was centred

  /** Replaces the run. Nothing of the new one is selected or hidden. In a variant of the run before, all types keep their looks. */
  function load(run, isVariant) {
    run.looks = run.names.map((_, name) => name).filter(name => run.counts[name])
        .sort((a, b) => run.names[a] < run.names[b] ? -1 : 1);
    run.isHeartbeat = run.names.map((_, name) => run.scene.heartbeats?.includes(name));
    if (view.run && !isVariant) messageStyles.clear();
    for (const name of run.looks.filter(each => !messageStyles.has(run.names[each]))) {
      messageStyles.set(run.names[name], newStyle(run.names[name], run.isHeartbeat[name]));
    }
    run.dash = run.names.map(name => messageStyles.get(name)?.dash ?? []);
    run.look = run.names.map(name => messageStyles.get(name)?.look ?? -1);
    run.looks.sort((a, b) => run.counts[b] - run.counts[a]);
    run.states = [...run.spans, ...outages(run)];
    const roles = new Set(run.spans.filter(span => span.node).map(span => span.label));
    run.states.forEach(span => span.look = roles.has(span.label) ? 2 : 1); // a role is green on every page
    view.run = run;
    view.left = Math.min(LEFT_MAX, Math.max(...run.shownNames.slice(0, 2000).map(measure), 30) + 16);
    view.hiddenNames = new Uint8Array(run.names.length);
    view.hiddenNodes = new Uint8Array(run.nodes.length);
    arrange();
    find(view.query);
    select(-1);
  }

  /** Shows the instant that the command has asked for, the trail of the first failed check, or else the whole run if it fits. */
  function openAtStart() {
    const failed = view.run.marks.find(mark => mark.isFailure), fault = view.run.spans.find(span => !span.node);
    if (Number.isFinite(view.run.scene.opensAt)) {
      centre(view.run.scene.opensAt);
    } else if (view.run.inTrail.size) {
      openTrail();
    } else if (Number.isFinite(view.run.scene.onset)) {
      centre(view.run.scene.onset);
    } else if (failed) {
      open(failed);
    } else if (end() <= widthOf(0)) {
      fit();
    } else { // at the first fault, or the beginning
      const wide = widthOf(0);
      const begin = Math.max(0, Math.min(fault ? ofTime(fault.from) - wide / 2 : 0, end() - wide));
      setRange(begin - wide / 50, begin + wide);
    }
  }

  /** Shows the trail. If it spans too many events to be read, this shows the part with most of its rows, and of these the latest. */
  function openTrail() {
    const events = [...view.run.inTrail].sort((a, b) => a - b), span = view.width - view.left;
    const part = events.map(last => events.filter(event => event <= last && event >= last - span / 4))
        .reduce((best, next) => next.length >= best.length ? next : best);
    const from = position(part[0]), to = position(part.at(-1)), margin = Math.max(3, (to - from) / 12);
    setRange(from - margin, to + 2 * margin);
    scrollBy(toY(view.run.node[part.at(-1)]) - height() / 2);
  }

  function select(event, isMoving = true) {
    view.selected = event;
    view.cone = view.cone && event >= 0 ? influence(view.run, event) : null;
    if (event >= 0 && isMoving) {
      const {from, to} = view, place = position(event), margin = (to - from) * 0.1;
      if (place < from + margin || place > to - margin) move(Math.max(place, 0.45 * (to - from)) - (from + to) / 2);
      const y = toY(view.run.node[event]);
      if (y < HEAD + view.row || y > height() - view.row) scrollBy(y - height() / 2);
    }
    on.select();
    on.change();
  }

  function setRange(a, b) {
    const least = view.byOrder ? 4 : 1000;
    const most = end() * 1.1 + least;
    const wide = Math.min(most, Math.max(least, b - a));
    const middle = Math.min(end(), Math.max(0, (a + b) / 2));
    view.from = middle - wide / 2;
    view.to = middle + wide / 2;
    on.change();
  }

  /** Centres a point of the strip. */
  const moveTo = x => move(ofTime((x - view.left) / (view.width - view.left) * view.run.end) - (view.from + view.to) / 2);
  const move = by => setRange(view.from + by, view.to + by);
  const zoom = (factor, at = (view.from + view.to) / 2) => setRange(at - (at - view.from) * factor, at + (view.to - at) * factor);
  const fit = () => {
    opened = null;
    setRange(-end() * 0.02, end() * 1.02);
  };

  function scrollBy(pixels) {
    view.scroll = Math.max(0, Math.min(view.shown.length * view.row - (height() - HEAD - 8), view.scroll + pixels));
    on.change();
  }

  /** Centres an instant, or brings the end of the run to the right margin if that is near. */
  function centre(nanos, place = ofTime(nanos)) {
    const half = widthOf(nanos) / 2;
    if (end() <= 2 * half) return setRange(-end() * 0.02, end() * 1.02);
    const spare = Math.max(0, Math.min(place, place + 0.7 * half - end()));
    setRange(place - half - spare, place + half - spare);
  }

  /** How long a part of the axis is in which the events around an instant can be read. */
  function widthOf(nanos) {
    const events = Math.max(50, (view.width - view.left) / 7);
    if (view.byOrder) return events;
    const event = first(view.run.kind.length, i => view.run.time[i] >= nanos);
    return 2 * Math.max(nanos - view.run.time[Math.max(0, Math.round(event - events / 2))], view.run.end / 1e6, 1000);
  }

  function nextFailure() {
    const failures = view.run.marks.filter(mark => mark.isFailure);
    if (!failures.length) return;
    open(failures[(failures.indexOf(opened) + 1) % failures.length]);
    on.failure(opened.at);
  }

  /** Selects the event that explains a mark, and centres the mark, or the event if both are too far apart to be in sight. */
  function open(mark) {
    opened = mark;
    centre(mark.at, placeOf(mark));
    if (mark.event >= 0 && position(mark.event) < view.from) centre(view.run.time[mark.event], position(mark.event));
    select(mark.event, false);
    if (view.selected >= 0) scrollBy(toY(view.run.node[view.selected]) - height() / 2);
  }

  /** Whether the search counts an event. A message counts by its sending. */
  const isMatch = event => view.found[event] && !view.run.isEnd(event) && !isHidden(event);

  /** Selects the next or the previous event. A search stops once at each message, and goes on at the other end of the run. */
  function step(direction) {
    const begin = view.selected >= 0 ? view.selected + direction
        : first(view.run.kind.length, i => position(i) >= (view.from + view.to) / 2) - (direction < 0 ? 1 : 0);
    const size = view.run.kind.length;
    for (let tried = 0, i = begin; tried < size; tried++, i += direction) {
      const event = view.found ? (i + size) % size : i;
      if (event < 0 || event >= size) return;
      if ((view.found ? isMatch(event) : !isHidden(view.run.origin(event))) && !isFaint(event)) return select(event);
    }
  }

  function switchAxis() {
    const nanos = timeAt((view.from + view.to) / 2);
    view.byOrder = !view.byOrder;
    centre(nanos);
  }

  function find(query) {
    view.query = query;
    view.found = matching(view.run, query);
    on.find();
    on.change();
  }

  /** Gives a row to each node that is not hidden. */
  function arrange() {
    view.rowOf = new Int32Array(view.run.nodes.length).fill(-1);
    view.shown = view.run.nodes.map((_, node) => node).filter(node => !view.hiddenNodes[node]);
    view.shown.forEach((node, i) => view.rowOf[node] = i);
    view.row = Math.max(ROW_MIN, Math.min(ROW_MAX, (Math.max(260, innerHeight - 260)) / Math.max(1, view.shown.length)));
    view.scroll = 0;
    on.arrange();
    on.change();
  }

  return {load, openAtStart, select, setRange, moveTo, move, zoom, fit, scrollBy, centre,
    nextFailure, open, step, switchAxis, find, isMatch, arrange};
}
