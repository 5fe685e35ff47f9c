// Describes the events of a run, and finds how they depend on each other.

const seconds = (nanos, digits = 6) => (nanos / 1e9).toFixed(digits).replace(/(\.\d{3}\d*?)0+$/, '$1') + ' s';

/** A time as reports print it. They round half a millisecond to the even digit where a double holds it exactly, but toFixed rounds up. */
const clockTime = nanos => ((nanos % 250e6 === 62.5e6 ? nanos - 1 : nanos) / 1e9).toFixed(3) + ' s';

/** The first characters of a text. Unlike slice, this does not split an emoji. */
const beginning = (text, length) => [...text].slice(0, length).join('');

const content = (run, event) => run.text[event] < 0 ? '' : run.texts[run.text[event]];

/** A name from code in words: "became leader" for BecameLeader. */
const inWords = name => name.replace(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase();

/** The texts of records in words: "became leader (self: 7)" for BecameLeader[self=7]. Other texts stay as they are. */
function readable(text) {
  if (!/\b[A-Z]\w*\[(\]|[a-z]\w*=)/.test(text)) return text;
  return text.replace(/\b(\w+)=([A-Z]\w*)\[/g, (all, field, type) => inWords(field) === inWords(type) ? field + '=[' : all)
      .replace(/\b([A-Z]\w*)\[(\])?/g, (_, type, isEmpty) => inWords(type) + (isEmpty ? '' : ' ['))
      .replace(/(\[|, )is([A-Z]\w*)=(true|false)/g, (_, before, field, value) => before + (value === 'true' ? '' : 'not ') + inWords(field))
      .replace(/(\[|, )([a-z]\w*)=/g, (_, before, field) => `${before}${inWords(field)}: `)
      .replace(/\b(?:1999-12-31|2000-01-01)T([\d:.]+)Z/g, '$1').replaceAll('[]', 'none').replaceAll('[', '(').replaceAll(']', ')');
}

/** Whether the text of an event is a record as a whole. Other texts come from programs. */
const isRecord = (run, event) => /^[A-Z]\w*\[.*[\]…]$/.test(content(run, event));

/** Whether a text contains a record within a record or a list, which is hard to read on one line. */
const isNested = text => /\[.*\b[A-Z]\w*\[[a-z]\w*=/.test(text);

/** Splits a text at the separators that are outside all brackets. */
function splitOutside(text, separator) {
  const parts = [];
  for (const piece of text.split(separator)) {
    const last = parts.at(-1) ?? '';
    parts.push(last.split(/[[{]/).length > last.split(/[\]}]/).length ? `${parts.pop()}, ${piece}` : piece);
  }
  return parts;
}

/** A value as rows of a name and a text. Each field of a record and each item of a map or a long list gets an indented row. */
function fieldRows(text, name = '', indent = '') {
  const [, type, inner] = /^([A-Z]\w*(?=\[(?:\]|\w+=)))?[[{](.*…$|.*(?=[\]}]$))/s.exec(text) ?? [];
  const hasRows = type || inner?.includes('=') || inner?.length > 100;
  if (!hasRows) return [[name, inner === '' ? 'none' : text.replace(/^2000-01-01T(.*)Z$/, '$1')]];
  const heading = inWords(type ?? '');
  return [[name, inner && heading === name.trim() ? '' : heading],
    ...splitOutside(inner, type ? /, (?=\w*[=…])/ : ', ').filter(Boolean).flatMap(part => {
      const [, key = '', value] = /^(?:([^=[{]+)=)?(.*)/s.exec(part);
      return fieldRows(value, indent + (type ? inWords(key) : key), indent + '\u2003');
    })];
}

/** A readable text, in which a nested record has a line for each field. */
const outline = text => isNested(text)
    ? fieldRows(text, '', '\u2003').map(row => row.join(row[0].trim() && ': ')).join('\n') : readable(text);

/** The subject of an event, in readable form. */
const inPlainWords = (run, event) => isRecord(run, event) ? readable(content(run, event)) : content(run, event);

/** Whether the subject of an event is a record with named fields. */
const hasFields = (run, event) => isRecord(run, event) && /^\w+\[\w+=/.test(content(run, event));

/** Whether a sentence only names the record of an event, so that its fields appear below the sentence. */
const hasOutline = (run, event) => hasFields(run, event) && (hidesFields(run, event) || isNested(content(run, event)));

const recordName = (run, event) => inWords(content(run, event).split('[')[0]);

/** Whether the fields of an event appear only when it is selected, because the algorithm tells its story in its own words. */
const hidesFields = (run, event) => isRecord(run, event) && (run.sentences.size > 0 || run.scene.hasNews);

/** Such as p1->p3 Election#2. */
function identity(run, event) {
  if (!run.number) {
    const last = new Map();
    run.number = new Uint32Array(run.kind.length);
    for (let i = 0, sent = 0; i < run.kind.length; i++) {
      if (run.kind[i] !== run.SEND) continue;
      const step = run.steps[sent++];
      const key = (run.node[i] * run.nodes.length + run.link[i]) * run.names.length + run.name[i];
      run.number[i] = (last.get(key) || 0) + (step >>> 1 ^ -(step & 1));
      last.set(key, run.number[i]);
    }
  }
  return `${run.nodes[run.node[event]]}->${run.nodes[run.link[event]]} ${run.names[run.name[event]]}`
      + (run.number[event] ? '#' + run.number[event] : '');
}

function short(run, event) {
  const kind = run.kinds[run.kind[event]];
  if (run.isRestart(event)) return 'restart';
  if (!['observation', 'timer', 'action'].includes(kind)) return kind;
  return hidesFields(run, event) ? recordName(run, event) : beginning(inPlainWords(run, event), 60);
}

function sentence(run, event) {
  const node = run.shownNames[run.node[event]], kind = run.kinds[run.kind[event]], sent = run.link[event];
  const subject = hasOutline(run, event) ? `“${recordName(run, event)}”` : inPlainWords(run, event);
  switch (kind) {
    case 'send': return `${node} sends ${identity(run, event)}`;
    case 'deliver': return `${node} receives ${identity(run, sent)}`;
    case 'drop': return `${identity(run, sent)} ${whyDropped(run, event)}`;
    case 'timer': return `the timer ${subject} of ${node} fires`;
    case 'observation': return isRecord(run, event) && run.sentences.get(event) || `${node} reports ${subject}`;
    case 'storage': return `${node} uses its storage: ${subject}`;
    case 'action': return `a client requests at ${node}: ${subject}`;
    case 'start': return `${node} ${run.isRestart(event) ? 'restarts' : 'starts'}`;
    case 'crash': return `${node} ${subject === 'power-loss' ? 'loses power' : 'crashes'}`;
    case 'pause': return `${node} is paused`;
    case 'resume': return `${node} resumes`;
    default: return `${node}: ${kind} ${subject}`;
  }
}

/** Whether a node can react to an event of this kind. */
const isInput = (run, event) => ['deliver', 'timer', 'action', 'start', 'disconnect', 'resume'].includes(run.kinds[run.kind[event]]);

function whyDropped(run, event) {
  return run.isLoss(event) ? `is lost: ${run.names[run.name[event]]}` : 'is late: the receiver has closed the connection';
}

/** The event to which a node was reacting. For a message that arrives or is lost, this is its sending. */
function cause(run, event) {
  if (run.isEnd(event) || run.kinds[run.kind[event]] === 'timer') return run.link[event];
  let answer = -1; // of its storage
  for (let i = event - 1; i >= 0 && run.time[i] === run.time[event] && !isInput(run, event); i--) {
    if (run.node[i] === run.node[event] && isInput(run, i)) return i;
    if (run.node[i] === run.node[event] && run.kinds[run.kind[i]] === 'storage') answer = i;
  }
  return answer;
}

function effects(run, event) {
  const result = [];
  if (run.kind[event] === run.SEND) {
    for (let a = first(run.to.length, i => run.to[i] >= event); a < run.to.length && result.length < 1e5; a++) {
      if (run.from[a] === event && run.to[a] !== event) {
        result.push(run.to[a]);
        if (run.kind[run.to[a]] === run.DROP) break;
      }
      if (result.length && run.time[run.to[a]] > run.time[result[0]] + 1e9) break;
    }
  } else if (isInput(run, event)) {
    for (let i = event + 1; i < run.kind.length && run.time[i] === run.time[event]; i++) {
      if (run.node[i] !== run.node[event] || run.kind[i] === run.DROP) continue;
      if (isInput(run, i)) break;
      result.push(i);
    }
    for (let i = event + 1, until = Math.min(run.kind.length, event + 1e5); i < until; i++) {
      if (run.kinds[run.kind[i]] === 'timer' && run.link[i] === event) result.push(i);
    }
  }
  return result;
}

/** The events that can have influenced an event, and the events that it can have influenced (happened-before, L. Lamport, 1978). */
function influence(run, event) {
  const inside = new Uint8Array(run.kind.length);
  const last = new Int32Array(run.nodes.length).fill(-1);
  const begin = run.kind[event] === run.DROP ? run.link[event] : event;
  last[run.node[begin]] = begin;
  for (let i = begin; i >= 0; i--) {
    if (i <= last[run.node[i]] && run.kind[i] !== run.DROP) {
      inside[i] = 1;
      if (run.kind[i] === run.DELIVER) last[run.node[run.link[i]]] = Math.max(last[run.node[run.link[i]]], run.link[i]);
    }
  }
  const reached = new Uint8Array(run.nodes.length);
  reached[run.node[begin]] = 1;
  for (let i = begin; i < run.kind.length; i++) {
    if (run.kind[i] === run.DELIVER && run.link[i] >= begin && inside[run.link[i]]) reached[run.node[i]] = 1;
    if (reached[run.node[i]]) inside[i] = 1;
  }
  return inside;
}

/** When nodes were down or paused. */
function outages(run) {
  const open = new Map(), spans = [];
  const close = (node, at) => {
    if (open.has(node)) spans.push({...open.get(node), to: at});
    open.delete(node);
  };
  const [CRASH, PAUSE] = ['crash', 'pause'].map(name => run.kinds.indexOf(name));
  for (const i of run.changes) {
    const kind = run.kind[i];
    if (kind === CRASH || kind === PAUSE) {
      close(run.node[i], run.time[i]);
      open.set(run.node[i], {node: run.nodes[run.node[i]], from: run.time[i], label: kind === CRASH ? 'down' : 'paused', isDown: true});
    } else {
      close(run.node[i], run.time[i]);
    }
  }
  [...open.keys()].forEach(node => close(node, run.end));
  return spans;
}
