// Folds the repetitions among the steps of a long run, so that a reader soon reaches everything that is new.

/** A run with more steps than these is folded. */
const LESSON_STEPS = 30;

/**
 * Two steps are of one kind if their events have the same type, and their captions begin with the same five words, apart from nodes and
 * numbers. The type alone is not enough: all lines that a program prints have one type, and so have a successful and a failed lookup.
 */
function kindOf(run, {event, text}) {
  const words = (text.match(/[\p{L}\d_-]+/gu) ?? []).filter(word => !/\d/.test(word) && !run.positions.has(word));
  return [event < 0 ? '' : typeOfEvent(run, event), ...words.slice(0, 5)].join(' ');
}

/** A stage, such as a hop of a lookup, is shown together with the step to which it leads. */
const leadsOn = (steps, i) => steps[i].event < 0 && steps[i + 1]?.at === steps[i].at;

/** The first event of the chain of messages that has led to an event. Usually, it is a timer. */
function firstCause(run, event) {
  while (run.kinds[run.kind[event]] !== 'timer' && cause(run, event) >= 0) event = cause(run, event);
  return event;
}

/** The steps in which a node gains or loses a role. A lost role also needs the step that has set it off, such as a false alarm. */
function stepsOfRoles(run, steps) {
  const spans = run.spans.filter(span => span.node), keyOfEvent = event => `${run.nodes[run.node[event]]} ${run.time[event]}`;
  const gains = new Set(spans.map(span => `${span.node} ${span.from}`)), losses = new Set(spans.map(span => `${span.node} ${span.to}`));
  const local = steps.filter(({event}) => event >= 0 && run.isLocal(event)), byKey = groupBy(local, step => keyOfEvent(step.event));
  const losing = local.filter(step => losses.has(keyOfEvent(step.event)));
  return new Set([...local.filter(step => gains.has(keyOfEvent(step.event))), ...losing,
    ...losing.map(step => byKey.get(keyOfEvent(firstCause(run, step.event)))?.[0])]);
}

/**
 * For each step, how often its kind has occurred since the latest fault began or ended. Some steps always count as new: all steps up to a
 * failure, the steps of roles, a step with a new kind of stage, and the last step.
 */
function countRepetitions(run, steps) {
  const faults = run.spans.filter(span => !span.node).flatMap(span => [span.from, span.to]).sort((a, b) => a - b);
  const ofRoles = stepsOfRoles(run, steps);
  const failure = run.marks.findLast(mark => mark.isFailure)?.at ?? -1, seen = new Map();
  const counts = steps.map((step, i) => {
    const key = `${first(faults.length, k => faults[k] > step.at)} ${kindOf(run, step)}`, count = seen.get(key) ?? 0;
    seen.set(key, count + 1);
    return step.at <= failure || ofRoles.has(step) || i === steps.length - 1 ? 0 : count;
  });
  for (let i = 0; i < steps.length; i++) if (leadsOn(steps, i) && !counts[i]) counts[i + 1] = 0;
  for (let i = steps.length - 1; i >= 0; i--) if (leadsOn(steps, i)) counts[i] = counts[i + 1];
  return counts;
}

/**
 * The positions of the steps that are not folded: the first of each kind, then the second, and so on, while the lesson has room. A sketch is
 * the point of its lesson, so no repetition comes before the first sketch.
 */
function findLesson(run, steps) {
  const isShortElection = steps.length <= LESSON_STEPS && run.spans.some(span => span.node);
  if (isShortElection) return [...steps.keys()]; // its readers count the messages
  const counts = countRepetitions(run, steps), point = steps.findIndex(step => step.sketch);
  const positions = [...steps.keys()].filter(i => i >= point || !counts[i]);
  const shown = new Set([...positions].sort((a, b) => counts[a] - counts[b]).filter((i, rank) => rank < LESSON_STEPS || !counts[i]));
  for (let i = steps.length - 1; i >= 0; i--) if (leadsOn(steps, i) && !shown.has(i + 1)) shown.delete(i);
  return positions.filter(i => shown.has(i));
}

/** Whether a step shows why a node acts: it has a sketch, draws a path, is a stage, or concludes the stages before it. */
function isExplained(run, steps, i) {
  const {at, event, number, sketch} = steps[i], before = steps[i - 1];
  const followsSketch = before?.sketch && before.at === at && run.node[before.event] === run.node[event];
  return Boolean(sketch || followsSketch || pathDrawnBy(run, number)) || leadsOn(steps, i) || i > 0 && leadsOn(steps, i - 1);
}

/** How long Play dwells on a step: a look at the picture, and the time to read the caption. */
const readingMillis = step => 1000 + 30 * step.text.length;
