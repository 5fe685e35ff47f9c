// The texts around the stage of the player.

/** A name from code in words: "became leader" for BecameLeader. */
const inWords = name => name.replace(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase();

/** The text of an observation in words: "became leader (self 7)" for BecameLeader[self=7]. Other texts stay as they are. */
function readable(text) {
  const [, type, fields] = /^([A-Z]\w*)\[(.*)\]$/.exec(text) ?? [];
  return type ? inWords(type) + (fields && ` (${fields.replace(/(\w+)=/g, (_, field) => inWords(field) + ' ')})`) : text;
}

/** The latest events up to an instant that meet a condition, the latest first. */
function recentEvents(run, nanos, count, isWanted) {
  const found = [], end = first(run.kind.length, i => run.time[i] > nanos);
  for (let i = end - 1; i >= Math.max(0, end - 20000) && found.length < count; i--) if (isWanted(i)) found.push(i);
  return found;
}

const isObservation = (run, event) => run.kinds[run.kind[event]] === 'observation';

/** The latest sentence of the algorithm. Where it has none, the latest observation of a node takes its place. */
function narrationAt(run, nanos) {
  const {narration} = run.scene;
  if (narration.length > run.changes.length && (narration.length < 2000 || nanos <= narration.at(-1).at)) {
    return latest(narration, nanos)?.text ?? '';
  }
  const [event] = recentEvents(run, nanos, 1, i => isObservation(run, i));
  const sentence = latest(narration, nanos);
  if (event === undefined || sentence?.at >= run.time[event]) return sentence?.text ?? '';
  return `${run.nodes[run.node[event]]}: ${readable(content(run, event))}`;
}

/** Says how a node is at a moment: its state, what it has reported, and its last messages. */
function describeNode(run, moment, position) {
  const node = moment.nodes[position], own = (count, isWanted) =>
      recentEvents(run, moment.nanos, count, i => run.node[i] === position && isWanted(i));
  const state = [node.outage || (node.isStarted ? 'running' : 'not started'), ...node.roles.map(role => role.label)].join(' and ');
  const when = event => ` at ${(run.time[event] / 1e9).toFixed(3)}\u00a0s`;
  return [`${node.name} is ${state}.`,
    ...own(3, i => isObservation(run, i)).map(i => readable(content(run, i)) + when(i)),
    ...own(1, i => run.kind[i] === run.SEND).map(i => `last sent ${run.names[run.name[i]]} to ${run.nodes[run.link[i]]}${when(i)}`),
    ...own(1, i => run.kind[i] === run.DELIVER).map(i =>
        `last received ${run.names[run.name[run.link[i]]]} from ${run.nodes[run.node[run.link[i]]]}${when(i)}`)];
}

/** Says what the stage leaves out, and how far the rumour has spread. */
function describeStage(run, {nodes, oneIn, rumour, nanos}) {
  const reached = rumour && [...rumour.reached.values()].filter(at => at <= nanos).length;
  return [rumour && `The ${run.names[rumour.type]} of ${run.nodes[rumour.origin]} has reached ${reached} of the nodes.`,
    nodes.length < run.nodes.length && `The first ${nodes.length} of ${run.nodes.length} nodes are shown.`,
    oneIn > 1 && `One in ${oneIn} messages is shown.`].filter(Boolean).join(' ');
}

/** Lists the types of messages with their marks. */
function fillTypes(run, legend, colour) {
  legend.replaceChildren();
  for (const type of run.looks.slice(0, 12)) {
    const item = make('span', legend, {className: run.isHeartbeat[type] ? 'faint' : ''});
    const pen = make('canvas', item, {width: 32, height: 32}).getContext('2d');
    pen.fillStyle = colour.series[run.look[type] % 6];
    addMark(pen, run.look[type], 16, 16, 11);
    pen.fill();
    item.append(run.names[type]);
  }
}

/** Changes the text of an element only if it differs, so that a screen reader does not repeat it. */
function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
