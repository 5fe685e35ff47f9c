// The texts around the stage of the player.

const withTime = ({at, text}) => `${clockTime(at)}: ${text}`;

/** The latest events up to an instant that meet a condition, the latest first. */
function recentEvents(run, nanos, count, isWanted) {
  const found = [], end = first(run.kind.length, i => run.time[i] > nanos);
  for (let i = end - 1; i >= Math.max(0, end - 20000) && found.length < count; i--) if (isWanted(i)) found.push(i);
  return found;
}

/** Whether an event is an observation that the player can put into words. */
const isTold = (run, event) => run.kinds[run.kind[event]] === 'observation' && (run.sentences.has(event) || !hidesFields(run, event));

/** Says what the look of a node shows. */
function describeLook({label, group, pointer}, nodes) {
  const target = nodes[pointer]?.shownName;
  return [label, group !== label && group, target && !label.includes(target) && `points to ${target}`].filter(Boolean);
}

/** Says how a node is at a moment: its state, what it has reported in the words of the steps, and its last messages. */
function describeNode(run, moment, position, steps) {
  const node = moment.nodes[position], own = (count, isWanted) =>
      recentEvents(run, moment.nanos, count, i => run.node[i] === position && isWanted(i));
  const state = [node.outage || (node.isStarted ? 'running' : 'not started'), ...node.roles.map(role => role.label)].join(' and ');
  const when = event => ` at ${withTiedUnits(clockTime(run.time[event]))}`;
  const sentenceOf = event => isRecord(run, event) && run.sentences.has(event)
      ? steps.find(step => step.event === event)?.text ?? forReader(run, run.sentences.get(event)) : inPlainWords(run, event);
  const {showsFields} = run.scene; // the table above already shows the label and the changes of fields
  const isChangeOfFields = event => showsFields && /^[\p{L}\w$]+=/u.test(content(run, event));
  return [`${node.shownName} is ${state}.`, ...showsFields ? [] : describeLook(node.look, moment.nodes),
    ...own(3, i => isTold(run, i) && !isChangeOfFields(i)).map(i => sentenceOf(i) + when(i)),
    ...own(1, i => run.kind[i] === run.SEND).map(i => `last sent ${describeMessage(run, i)} to ${run.shownNames[run.link[i]]}${when(i)}`),
    ...own(1, i => run.kind[i] === run.DELIVER).map(i =>
        `last received ${describeMessage(run, run.link[i])} from ${run.shownNames[run.node[run.link[i]]]}${when(i)}`)];
}

/** Shows tables, if they have changed. */
function fillTables(parent, tables) {
  if (parent.shown === tables) return;
  parent.shown = tables;
  parent.replaceChildren();
  for (const {title, headings, rows} of tables ?? []) {
    const table = make('table', parent);
    make('caption', table, {textContent: title});
    for (const cells of rows.length ? [headings, ...rows] : []) {
      const row = make('tr', table);
      cells.forEach(textContent => make(cells === headings ? 'th' : 'td', row, {textContent}));
    }
  }
}

/** Says what the stage leaves out, and how far the rumour has spread. */
function describeStage(run, {nodes, oneIn, rumour, nanos}) {
  const reached = rumour && [...rumour.reached.values()].filter(at => at <= nanos).length - 1; // without the origin
  return [rumour && `The ${run.names[rumour.type]} of ${run.nodes[rumour.origin]} has reached ${reached} of the other nodes.`,
    nodes.length < run.nodes.length && `The first ${nodes.length} of ${run.nodes.length} nodes are shown.`,
    nanos >= run.scene.looks.end && 'The states of the nodes change too often to be shown any further.',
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

/** Keeps a line from ending inside a time or a percentage. The player composes its captions, so the page's printer cannot do that. */
const withTiedUnits = text => text.replace(/(\d) (?=%|(?:[mµun]?s|min|h)(?![\w-]))/g, '$1\u00a0');

/** Changes the text of an element only if it differs, so that a screen reader does not repeat it. */
function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
