/** On the screen, no message is faster than this, and the cross of a lost one stays this long. In milliseconds. */
const FLIGHT_MIN = 350, CROSS_STAYS = 800;

/** The most messages that are drawn at once. */
const FLIGHTS_MAX = 2000;

/** The picture at one moment of the playback and of the run: the nodes with their states, the messages on their way, and the cuts. */
function momentAt(run, pace, millis, nanos, step) {
  const {places, width} = run.scene, looks = looksAt(run, nanos, step?.number);
  const isNow = span => span.from <= nanos && (nanos < span.to || span.to >= run.end);
  const nodes = places.map(([x, y], node) => ({name: run.nodes[node], shownName: run.shownNames[node],
    x: x / width, y: y / 1000, outage: '', roles: [],
    isStarted: !(run.startTimes[node] > nanos), look: looks[node], identifier: looks[node].identifier ?? firstLook(run, node).identifier}));
  const marks = looks.slice(places.length).map(look => ({look}));
  const final = step ? looksAt(run, nanos) : looks; // a role or a link that changes at this instant waits for its node's step
  for (const span of run.states) {
    const node = isNow(span) && nodes[run.positions.get(span.node)];
    if (node && span.isDown) node.outage = span.label;
    else if (node && (span.from < nanos || node.look === final[run.positions.get(span.node)])) node.roles.push(span);
  }
  const cuts = run.scene.cuts.filter(isNow), partition = cuts.findLast(cut => cut.isPartition);
  const apart = partition && Math.min(1, step ? 1 : (millis - pace.millisAt(partition.from)) / 300,
      partition.to >= run.end ? 1 : (pace.millisAt(partition.to) - millis) / 300);
  const all = step?.flights ?? flightsAt(run, pace, millis, nanos);
  const oneIn = 2 ** Math.max(0, Math.ceil(Math.log2(all.length / FLIGHTS_MAX)));
  const flights = oneIn === 1 ? all : all.filter(flight => (Math.imul(flight.sent, 0x9e3779b1) >>> 16) % oneIn === 0);
  const exists = ([node, , from, to]) => looks[node] === final[node] ? from <= nanos && nanos < to : from < nanos && nanos <= to;
  const links = run.scene.lines.filter(exists).map(line => line.slice(0, 2));
  const actor = run.node[step?.event];
  return {nanos, actor, nodes, marks, links, cuts, partition, apart, flights, oneIn, rumour: rumourAt(run, nanos), sketch: step?.sketch};
}

/** The messages on their way, each with the share of it that it has covered. A lost one stops short of its receiver. */
function flightsAt(run, pace, millis, now) {
  const flights = [], shown = run.scene.places.length;
  const oldest = pace.nanosAt(millis - FLIGHT_MIN - CROSS_STAYS);
  const future = first(run.kind.length, i => run.time[i] > now);
  for (let a = first(run.to.length, i => run.time[run.to[i]] >= oldest); a < run.to.length; a++) {
    const sent = run.from[a], over = run.to[a];
    if ((a & 511) === 0 && run.earliest[a >> 9] >= future) {
      a += 511;
    } else if (sent < future && run.node[sent] < shown && run.link[sent] < shown) {
      const begin = pace.millisAt(run.time[sent]), end = Math.max(pace.millisAt(run.time[over]), begin + FLIGHT_MIN);
      const isLost = run.isLoss(over);
      if (millis < Math.min(pace.length, end + (isLost ? CROSS_STAYS : 0)) || run.inTrail.has(sent) && run.time[over] === now) {
        const reach = !isLost ? 1 : run.names[run.name[over]] === 'down' ? 0.8 : 0.5;
        flights.push({sent, from: run.node[sent], to: run.link[sent], type: run.name[sent], isOver: isLost && millis >= end,
          reach, share: reach * Math.min(1, (millis - begin) / (end - begin))});
      }
    }
  }
  return flights;
}
