/** Converts between the nanoseconds of a run and the milliseconds of its playing. The knots are pairs of both; see Pace. */
function createPace(knots) {
  const convert = (from, to) => value => {
    const next = Math.max(1, Math.min(knots.length - 1, first(knots.length, i => knots[i][from] > value)));
    const before = knots[next - 1], after = knots[next];
    const share = (value - before[from]) / (after[from] - before[from] || 1);
    return before[to] + Math.max(0, Math.min(1, share)) * (after[to] - before[to]);
  };
  const nanosAt = convert(1, 0);
  return {millisAt: convert(0, 1), nanosAt: millis => Math.round(nanosAt(millis)), length: knots.at(-1)[1]};
}

/** The last of some things with a time that is not later than an instant. */
const latest = (things, nanos) => things[first(things.length, i => things[i].at > nanos) - 1];
