/** The height of what is above the rows, in pixels. */
const HEAD = 84;

/** The most arrows that are drawn one by one. */
const DENSE = 10000;

/** The part of a run that is in sight, and where its events are. A place on the axis is an event's number or nanoseconds. */
function createView() {
  const view = {
    run: null,
    byOrder: true, from: 0, to: 1, // the axis, and the places at its ends
    width: 800, left: 60, row: 30, scroll: 0, // pixels
    shown: [], rowOf: [], // the node of each row; the row of each node, or -1
    hiddenNames: [], hiddenNodes: [],
    selected: -1, cone: null, query: '', found: null, // events outside of cone or found are faint
  };

  const position = event => view.byOrder ? event : view.run.time[event];
  const ofTime = nanos => view.byOrder ? first(view.run.kind.length, i => view.run.time[i] >= nanos && nanos < view.run.end) : nanos;
  const placeOf = mark => mark.event >= 0 && view.run.time[mark.event] === mark.at ? position(mark.event) : ofTime(mark.at);
  const timeAt = place => view.byOrder ? view.run.time[Math.max(0, Math.min(view.run.kind.length, Math.round(place)))] : place;
  const end = () => view.byOrder ? view.run.kind.length : view.run.end;
  const toX = place => view.left + (place - view.from) / (view.to - view.from) * (view.width - view.left);
  const toY = node => HEAD + (view.rowOf[node] + 0.5) * view.row - view.scroll;
  const height = () => HEAD + Math.min(view.shown.length * view.row, Math.max(260, innerHeight - 260)) + 8;
  const isHidden = event => view.rowOf[view.run.node[event]] < 0
      || view.run.kind[event] === view.run.SEND && (view.hiddenNames[view.run.name[event]] || view.rowOf[view.run.link[event]] < 0);
  const isFaint = event => view.cone && !view.cone[event] || view.found && !view.found[event];

  /** Calls a function for each arrow that is in sight, until it returns false. */
  function eachArrow(visit) {
    const {run, from, to} = view;
    const sent = run.from, total = sent.length;
    const last = first(run.kind.length, i => position(i) > to);
    for (let a = first(total, i => position(run.to[i]) >= from); a < total; a++) {
      if ((a & 511) === 0 && run.earliest[a >> 9] >= last) {
        a += 511;
      } else if (sent[a] < last && !isHidden(sent[a]) && visit(a) === false) {
        return;
      }
    }
  }

  /** The number of arrows in sight, up to one more than DENSE. */
  function countArrows() {
    let count = 0;
    eachArrow(() => ++count <= DENSE);
    return count;
  }

  /** Where an arrow begins and ends. One that is lost at once ends on the way. */
  function ends(a) {
    const {run} = view;
    const sent = run.from[a], over = run.to[a];
    const x1 = toX(position(sent)), x2 = toX(position(over));
    const y1 = toY(run.node[sent]), y2 = toY(run.link[sent]);
    return run.kind[over] === run.DROP && run.time[sent] === run.time[over]
        ? [x1, y1, x1 + 6, y1 + (y2 - y1) * 0.6 + (y1 === y2 ? 8 : 0)] : [x1, y1, x2, y2];
  }

  /** The event nearest to a point, if it is near enough. */
  function eventAt(x, y) {
    const {run, rowOf} = view;
    let nearest = -1, least = 8;
    const consider = (event, distance) => {
      if (distance < least) [nearest, least] = [event, distance];
    };
    if (countArrows() > DENSE) return -1;
    eachArrow(a => {
      const [x1, y1, x2, y2] = ends(a);
      const square = (x2 - x1) ** 2 + (y2 - y1) ** 2;
      const share = Math.max(0, Math.min(1, ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / (square || 1)));
      consider(share > 0.8 && run.to[a] !== run.from[a] ? run.to[a] : run.from[a],
          Math.hypot(x1 + share * (x2 - x1) - x, y1 + share * (y2 - y1) - y) + 1);
    });
    for (let i = first(run.kind.length, j => toX(position(j)) >= x - 8); i < run.kind.length && toX(position(i)) <= x + 8; i++) {
      if (run.isLocal(i) && rowOf[run.node[i]] >= 0) {
        consider(i, Math.hypot(toX(position(i)) - x, toY(run.node[i]) - y));
      }
    }
    return nearest;
  }

  return Object.assign(view,
      {position, ofTime, placeOf, timeAt, end, toX, toY, height, isHidden, isFaint, eachArrow, countArrows, ends, eventAt});
}
