'use strict';

/** Reads the data of a diagram: a line of JSON, then columns of packed numbers. See SpaceTimePage and NumberColumn. */
function readRun(bytes) {
  const line = bytes.indexOf(10);
  const run = JSON.parse(new TextDecoder().decode(bytes.subarray(0, line)));
  const columns = {};
  let start = line + 1;
  for (const {name, size} of run.columns) {
    columns[name] = numbers(bytes.subarray(start, start + size), name === 'time' ? Float64Array : Uint32Array);
    start += size;
  }
  const [SEND, DELIVER, DROP, TIMER] = ['send', 'deliver', 'drop', 'timer'].map(name => run.kinds.indexOf(name));
  const isChange = run.kinds.map(name => ['start', 'crash', 'pause', 'resume'].includes(name));
  const size = columns.kind.length;
  const kind = run.kind = columns.kind;
  const time = run.time = new Float64Array(size + 1);
  const node = run.node = new (run.nodes.length < 65536 ? Uint16Array : Uint32Array)(size);
  const link = run.link = new Int32Array(size); // of a send, the receiver; otherwise the event it came from, or -1
  const name = run.name = new Uint16Array(size);
  const text = run.text = new Int32Array(size);
  run.steps = columns.step;
  const counts = run.counts = new Uint32Array(run.names.length); // messages sent, by type
  const isLoss = event => kind[event] === DROP && run.names[name[event]] !== 'closed';
  const elsewhere = new Set(run.scene.elsewhere);
  const losses = run.losses = [];
  const changes = run.changes = []; // events that begin or end an outage
  const started = new Set(), restarts = new Set();
  const isOver = new Uint8Array(size);
  const {time: times, node: nodes, link: links, name: names, text: texts} = columns;
  let now = 0, at = 0, nextNode = 0, nextLink = 0, nextName = 0, nextText = 0, newTexts = 0, arrows = 0;
  for (let i = 0; i < size; i++) {
    const what = kind[i];
    time[i] = now += times[i];
    if (what === DELIVER || what === DROP) {
      const sent = link[i] = i - links[nextLink++];
      if (what === DROP) name[i] = names[nextName++];
      if (isLoss(i)) losses.push(i);
      at = node[i] = what === DROP ? node[sent] : link[sent];
      text[i] = -1;
      arrows += isOver[sent];
      isOver[sent] = 1;
      continue;
    }
    const delta = nodes[nextNode++];
    at = node[i] = at + (delta >>> 1 ^ -(delta & 1));
    link[i] = -1;
    if (what === SEND) {
      arrows++;
      link[i] = links[nextLink++];
      counts[name[i] = names[nextName++]]++;
    } else if (what === TIMER) {
      const back = links[nextLink++];
      if (back) link[i] = i - back;
    } else if (isChange[what]) {
      changes.push(i);
      if (run.kinds[what] === 'start' && started.has(at)) restarts.add(i);
      started.add(at);
    }
    const told = texts[nextText++];
    text[i] = told === 1 ? -1 : told ? newTexts + 1 - told : newTexts++;
  }
  time[size] = run.end;
  // An arrow for each copy of a message, in the order of their ends. One that never ends has its sending for an end.
  const from = run.from = new Int32Array(arrows);
  const to = run.to = new Int32Array(arrows);
  const earliest = run.earliest = new Int32Array(Math.ceil(arrows / 512)).fill(size); // sending of each 512 arrows
  for (let i = 0, a = 0; i < size; i++) {
    const isEnd = kind[i] === DELIVER || kind[i] === DROP;
    if (isEnd || kind[i] === SEND && !isOver[i]) {
      const sent = from[a] = isEnd ? link[i] : i;
      if (sent < earliest[a >> 9]) earliest[a >> 9] = sent;
      to[a++] = i;
    }
  }
  return Object.assign(run, {
    SEND, DELIVER, DROP,
    /** How the page calls each node. Faults and links use the names in `nodes`. */
    shownNames: run.nodes.map((name, node) => run.scene.shownNames?.[node] ?? name),
    /** Whether the run was too large for the page to keep the text of each event. */
    lacksTexts: texts.includes(1),
    /** The events in the trail of a failure. A message is there by its sending. */
    inTrail: new Set(run.scene.trail?.flatMap(row => row.events)),
    /** The algorithm's sentences about observations, by event. */
    sentences: new Map(run.scene.sentences),
    /** Whether an event is the arrival or loss of a message. */
    isEnd: event => kind[event] === DELIVER || kind[event] === DROP,
    /** Whether an event is the loss of a message. A message is not lost if its receiver has closed the connection on purpose. */
    isLoss,
    /** Whether an event sends a message to another process, in which dsim cannot see it arrive. */
    goesElsewhere: event => kind[event] === SEND && elsewhere.has(link[event]),
    /** Whether an event starts a node that has run before. */
    isRestart: event => restarts.has(event),
    /** Whether an event is neither end of a message. */
    isLocal: event => kind[event] !== SEND && !run.isEnd(event),
    /** For the end of a message its sending; otherwise the event itself. */
    origin: event => run.isEnd(event) ? link[event] : event,
  });
}

/** Unpacks a column. */
function numbers(bytes, Type) {
  let size = 0;
  for (let i = 0; i < bytes.length; i++) size += bytes[i] >> 7 ^ 1;
  if (size === bytes.length) return bytes;
  const result = new Type(size);
  for (let i = 0, n = 0; n < size; n++) {
    let byte = bytes[i++];
    if (byte > 127) {
      let unit = 1, number = 0;
      for (; byte > 127; byte = bytes[i++]) {
        number += (byte - 128) * unit;
        unit *= 128;
      }
      byte = number + byte * unit;
    }
    result[n] = byte;
  }
  return result;
}

/** The first position from 0 to size at which a condition holds that holds for all later ones. */
function first(size, holds) {
  let low = 0, high = size;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle; else low = middle + 1;
  }
  return low;
}

/** Unpacks data: Base64 of a gzip file. */
async function unpack(text) {
  if (Uint8Array.fromBase64) return gunzip(Uint8Array.fromBase64(text));
  const binary = atob(text), packed = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) packed[i] = binary.charCodeAt(i); // ten times as fast as Uint8Array.from
  return gunzip(packed);
}

async function gunzip(packed) {
  const unzip = new DecompressionStream('gzip'); // half the time of a Blob and a Response
  const writer = unzip.writable.getWriter();
  writer.write(packed).then(() => writer.close()).catch(() => {}); // the reader gets the error, too
  const reader = unzip.readable.getReader(), parts = [];
  let size = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    parts.push(next.value);
    size += next.value.length;
  }
  const bytes = new Uint8Array(size);
  let end = 0;
  for (const part of parts) {
    bytes.set(part, end);
    end += part.length;
  }
  return bytes;
}
