// The steps through which a reader clicks. Each has a time, a text, and an event or -1. A step of the narration also has its number; see Steps.

/** The most steps that are made of events about which the narration says nothing. Each type of event has its own limit. */
const UNTOLD_MAX = 2000;

/** The most messages that a step shows. */
const IN_FOCUS_MAX = 8;

/** A hash of bytes, or a map's only key that repeats the name of its field, tells a reader nothing and makes the box too wide. */
const HASH_OF_BLOB = /(\d bytes) #[0-9a-f]+$/, REPEATED_KEY = /\b(\w+): \{\1=([^={}]*)\}/g;

/** A box shows a time of day with four decimals, as the captions do. */
const LONG_TIME = /(\d\d:\d\d:\d\d\.\d{4})\d+/g;

/** The Unix time at which simulated clocks start. */
const EPOCH_SECONDS = 946684800;

/** A Unix time within a day or so of that start: seconds with a fraction, milliseconds or microseconds. */
const TIMESTAMP = /(?<![\w.])(946[67]\d{5})(?:\.(\d+)|(\d{3})|(\d{6}) us)\b/g;

/** Writes timestamps as the player's clock does, and nodes without their usual port. The texts of programs stay as they are. */
function forReader(run, text) {
  if (run.scene.hasPrograms) return text;
  const sinceStart = (_, whole, fraction, millis, micros) => whole - EPOCH_SECONDS + Number('.' + (fraction ?? millis ?? micros));
  return text.replace(TIMESTAMP, (...match) => sinceStart(...match).toFixed(3) + '\u00a0s')
      .replace(/([\w-]+):1\b/g, (address, host) => run.positions.has(host) ? host : address);
}

const isRoutine = (run, sent) => run.isHeartbeat[run.name[sent]];

/** The kind of an event. For a message, it is followed by the message's type, and by the reason if the message is lost. */
const typeOfEvent = (run, event) => run.isLocal(event) ? `${run.kind[event]}`
    : `${run.kind[event]} ${run.name[run.origin(event)]} ${run.name[event]}`;

/**
 * The steps of a run are its narration, its lost messages, and the messages in the trail of its failure. All sent messages are added if the
 * algorithm neither mentions messages nor chooses its own news. Otherwise, an answer that nobody has stayed to read does not count as lost.
 * Without any narration, the news or the nodes' reports take its place. Chapters follow where the steps run out.
 */
function findSteps(run) {
  const {scene} = run;
  const told = scene.steps.map(([at, event, text, sketch], number) =>
    ({at, event, number, sketch, text: forReader(run, text || run.sentences.get(event))}));
  const changes = new Set(run.changes), own = told.filter(({event}) => event >= 0 && !changes.has(event));
  const showsSends = own.every(({event}) => run.isLocal(event)) && (!scene.hasNews || scene.hasPrograms);
  const deservesStep = event => run.isLoss(event) || showsSends && [run.SEND, run.DROP].includes(run.kind[event])
      || !own.length && !scene.hasNews && isTold(run, event);
  const added = new Set([...run.inTrail].filter(event => run.kind[event] === run.SEND));
  const narrationEnd = scene.hasMoreSteps ? told.at(-1).at : Infinity, counts = new Map();
  let end = narrationEnd; // when the first step is left out
  for (let event = 0; event < run.kind.length && run.time[event] < narrationEnd; event++) {
    if (!deservesStep(event) || !run.isLocal(event) && isRoutine(run, run.origin(event))) continue;
    const type = typeOfEvent(run, event), count = counts.get(type) ?? 0;
    counts.set(type, count + 1);
    if (count < UNTOLD_MAX) added.add(event);
    else end = Math.min(end, run.time[event]);
  }
  told.forEach(({event}) => added.delete(event));
  const untold = [...added].map(event => ({at: run.time[event], event, order: event, text: describeStep(run, event)}));
  const times = new Set(told.map(step => step.at));
  const chapters = scene.captions.filter(({at}) => !times.has(at) && (at > end || !own.length && scene.hasNews))
      .map(chapter => ({...chapter, event: -1, order: -1, isPastLimit: chapter.at > end}));
  told.forEach((step, i) => step.order = Math.max(step.event, told[i - 1]?.order ?? -1));
  const steps = [...told, ...untold, ...chapters];
  resignations(run).filter(({to}) => to < end).forEach(span => tellResignation(run, span, steps));
  return steps.sort((a, b) => a.at - b.at || a.order - b.order);
}

/** The periods of leaders that end while their node keeps running, and does not lead again at once. */
function resignations(run) {
  const beginnings = new Set(run.states.filter(span => span.isDown || span.label === 'leader').map(span => `${span.node} ${span.from}`));
  return run.spans.filter(span => span.node && span.label === 'leader' && span.from < span.to && span.to < run.end
      && !beginnings.has(`${span.node} ${span.to}`));
}

/** Says that a node gives up the lead: in the node's step at that instant, or else in a step of its own. */
function tellResignation(run, {node, to: at}, steps) {
  const row = run.nodes.indexOf(node), words = `${run.shownNames[row]} gives up the lead`;
  const present = steps.filter(step => step.at === at);
  if (present.some(step => step.text.includes(words))) return;
  const own = present.find(({event}) => event >= 0 && run.isLocal(event) && run.node[event] === row);
  if (own) own.text += `; ${words}`;
  else steps.push({at, event: -1, order: Infinity, text: words});
}

const cutTo = (text, letters) => text.length > letters ? beginning(text, letters - 1) + '…' : text;

/** The type of a message. A message of a Java file also has its fields, because no narration explains it. */
function describeMessage(run, sent) {
  const LETTERS = 80;
  return run.scene.showsFields && hasFields(run, sent) ? cutTo(content(run, sent), LETTERS) : run.names[run.name[sent]];
}

function describeStep(run, event) {
  const origin = run.origin(event), from = run.shownNames[run.node[origin]];
  if (run.isLocal(event)) return `${from}: ${inPlainWords(run, event)}`;
  const type = describeMessage(run, origin), to = run.shownNames[run.link[origin]];
  return origin === event ? `${from} sends ${type} to ${to}` : `${type} from ${from} to ${to} ${whyDropped(run, event)}`;
}

/** The path that a step of the narration draws, such as the hops of a lookup. It is undefined if there is none. */
function pathDrawnBy(run, number) {
  const {all, changes} = run.scene.looks;
  return changes.map(each => all[each.looks[each.steps.lastIndexOf(number)]]?.path).find(Boolean);
}

/**
 * The messages of a step, as flights: the message that the step is about, or else the message that its node is handling, and the node's
 * answers that have no steps of their own. Answers that follow a later step wait for that step. Answers that follow this step come before
 * earlier answers, so that they get the box. A step that draws a path, such as a cycle, needs the room for that path. The step after a
 * sketch concludes that sketch, and is not about the message that happens to arrive last.
 */
function flightsOf(run, {at, event, number, sketch}, steps) {
  const concludesSketch = steps.some(step => step.sketch && step.event < 0 && step.number === number - 1 && step.at === at);
  if (event < 0 || sketch || concludesSketch || run.isLocal(event) && pathDrawnBy(run, number)) return [];
  const isOutput = i => run.node[i] === run.node[event] && run.time[i] === run.time[event]
      && ['send', 'drop', 'observation', 'storage'].includes(run.kinds[run.kind[i]]);
  let events = [event];
  if (run.isLocal(event)) {
    let cause = event;
    while (isOutput(cause)) cause--;
    events = run.kind[cause] === run.DELIVER && run.node[cause] === run.node[event] && run.time[cause] === run.time[event] ? [cause] : [];
    const withSteps = new Set(steps.map(step => step.event));
    const isLaterStep = i => i > event && run.isLocal(i) && withSteps.has(i), earlier = [];
    for (let i = cause + 1; isOutput(i) && !isLaterStep(i); i++) {
      if (run.kind[i] === run.SEND && !withSteps.has(i) && !isRoutine(run, i)) (i < event ? earlier : events).push(i);
    }
    events = [...events, ...earlier].slice(0, IN_FOCUS_MAX);
  }
  return events.map(each => {
    const sent = run.origin(each), isOver = run.isLoss(each);
    return {sent, from: run.node[sent], to: run.link[sent], type: run.name[sent], isOver, reach: isOver ? 0.5 : 1, share: 0.5,
      content: [run.names[run.name[sent]], ...contentOf(run, sent)]};
  }).filter(({from, to}) => Math.max(from, to) < run.scene.places.length);
}

/** The fields of a message that tell a reader something. Of an envelope, these are the fields of the message inside. */
function fieldsOf(run, sent) {
  const split = record => splitOutside(record.replace(/^[\w=]+\[|\]$/g, ''), /, (?=\w+=)/);
  const type = run.name[sent], text = content(run, sent), isOfType = value => value.startsWith(run.names[type] + '[');
  const inside = !isOfType(text) && split(text).find(field => isOfType(field.replace(/^\w+=/, '')));
  return split(inside || text)
      .filter(field => field && !/=(\[\]|\{\}|none)?$/.test(field) && !run.scene.bookkeeping[type].includes(field.split('=')[0]));
}

/** An actor's description of a message, with only the end of each hash, and without a first word that repeats the message's type. */
const shortened = (text, type) => text.replace(/\b[0-9a-f]{58}([0-9a-f]{6})\b/g, '…$1')
    .replace(/^(\w+)(: |$)/, (all, word) => word === type.toLowerCase() ? '' : all);

/** A few short lines with the fields of a message, or with the text that a program has sent. */
function contentOf(run, sent) {
  const LINES = 4, LETTERS = 36, text = content(run, sent);
  const fields = isRecord(run, sent)
      ? fieldsOf(run, sent).map(field => readable(`X[${forReader(run, field)}]`).replace(/^x ?[([]|[)\]]$/gi, '')
          .replace(HASH_OF_BLOB, '$1').replace(REPEATED_KEY, '$1: $2').replace(LONG_TIME, '$1'))
      : [run.scene.hasPrograms ? text : shortened(text, run.names[run.name[sent]])];
  const wrapped = fields.flatMap(field => field.match(new RegExp(`\\S.{0,${LETTERS - 1}}(?= |$)|\\S{1,${LETTERS}}`, 'gu')) ?? []);
  const lines = wrapped.length <= LINES || fields.length <= 2 ? wrapped : fields;
  return lines.slice(0, LINES).map((line, i) =>
    line.length > LETTERS || i === LINES - 1 && lines.length > LINES ? beginning(line, LETTERS - 1) + '…' : line);
}
