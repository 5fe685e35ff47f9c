/** The messages that spread through an overlay: a node that receives one sends others of the same type. */
function findRumours(run) {
  const rumourOf = new Map(), handled = new Map(), rumours = [];
  for (let i = 0; i < run.kind.length; i++) {
    const node = run.node[i], at = run.time[i];
    if (run.kind[i] === run.DELIVER) {
      const rumour = rumourOf.get(run.link[i]);
      handled.set(node, {at, rumour});
      if (rumour && !rumour.reached.has(node)) rumour.reached.set(node, rumour.end = at);
    } else if (run.kind[i] === run.SEND) {
      const cause = handled.get(node);
      let rumour = cause?.at === at && cause.rumour?.type === run.name[i] && cause.rumour;
      if (!rumour) {
        rumours.push(rumour = {at, end: at, type: run.name[i], origin: node, reached: new Map([[node, at]]), isForwarded: false});
        handled.set(node, {at, rumour});
      }
      rumour.isForwarded ||= node !== rumour.origin;
      rumourOf.set(i, rumour);
    }
  }
  return rumours.filter(rumour => rumour.isForwarded);
}

/** The oldest rumour that is still spreading, or else the latest one. */
function rumourAt(run, nanos) {
  const begun = first(run.rumours.length, i => run.rumours[i].at > nanos);
  return run.rumours.slice(Math.max(0, begun - 50), begun).find(rumour => rumour.end >= nanos) ?? run.rumours[begun - 1];
}
