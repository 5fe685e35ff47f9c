// The differences between two runs of a scenario.

/** A key that identifies an event in any run of a scenario. Both ends of a message have the same key. */
function keyOf(run, event) {
  const sent = run.origin(event);
  return run.kind[sent] === run.SEND ? identity(run, sent)
      : `${run.time[event]} ${run.node[event]} ${run.kind[event]} ${content(run, event)}`;
}

/** When each message was sent and how it ended, and when everything else happened, by what it is. */
function outcomes(run) {
  const all = new Map();
  for (let a = 0; a < run.from.length; a++) {
    const sent = run.from[a], over = run.to[a], key = keyOf(run, sent), known = all.get(key);
    const outcome = `${run.time[sent]} ${run.kind[over]} ${run.time[over]} ${content(run, sent)}`;
    if (known) {
      known.outcome += ' ' + outcome;
      known.events.push(sent, over);
    } else {
      all.set(key, {outcome, events: [sent, over], begin: run.time[sent], end: run.time[over], from: run.node[sent], to: run.link[sent]});
    }
  }
  for (let i = 0; i < run.kind.length; i++) {
    if (run.isLocal(i)) {
      all.set(keyOf(run, i), {outcome: '', events: [i]});
    }
  }
  return all;
}

/** Marks what differs from the run before, and returns how many messages do, and when the first difference is. */
function compare(run, before, now) {
  const result = {changed: 0, added: 0, gone: 0, first: Infinity};
  run.differs = new Uint8Array(run.kind.length);
  run.gone = [];
  for (const [key, one] of now) {
    const other = before.get(key);
    if (other && other.outcome === one.outcome) continue;
    one.events.forEach(event => run.differs[event] = 1);
    result.first = Math.min(result.first, run.time[one.events[0]]);
    if (one.outcome) result[other ? 'changed' : 'added']++;
  }
  for (const [key, one] of before) {
    if (!now.has(key) && one.outcome) {
      run.gone.push(one);
      result.gone++;
      result.first = Math.min(result.first, one.begin);
    }
  }
  return result;
}

/** The event of a run that is the same, and at the same time, as an event of the run before; -1 if there is none. */
function counterpart(run, before, event) {
  const nanos = before.time[event], key = keyOf(before, event);
  for (let i = first(run.kind.length, j => run.time[j] >= nanos); i < run.kind.length && run.time[i] === nanos; i++) {
    if (keyOf(run, i) === key) return i;
  }
  return -1;
}
