/** The marks of the types of messages, so that colour is not their only difference: corners and rotation. */
const MARKS = [[12, 0], [4, 0.125], [3, 0], [4, 0], [3, 0.5], [5, 0]];

/** Adds the mark of a type of message to the path of a pen. */
function addMark(pen, look, x, y, size) {
  const [corners, rotation] = MARKS[(look + Math.floor(look / 6)) % MARKS.length], radius = corners < 5 ? size * 1.25 : size;
  for (let i = 0; i <= corners; i++) {
    const angle = 2 * Math.PI * (rotation + i / corners);
    pen[i ? 'lineTo' : 'moveTo'](x + radius * Math.sin(angle), y - radius * Math.cos(angle));
  }
}

/** Draws moments of a run on a canvas, and finds what is drawn at a point. */
function createStage(canvas) {
  const NAMED_MAX = 40, FEW_FLIGHTS = 120, LABELLED_MAX = 10;
  const pen = canvas.getContext('2d');
  let run, moment, colour, radius, width, height;

  /** The nodes fill an area that is at most somewhat wider than high; a partition takes the whole width. */
  function pointOf(node) {
    const margin = radius + 22, wide = Math.min(width - 2 * margin, (height - 2 * margin) * (run.scene.cuts.length ? 2 : 1.5));
    return [(width - wide) / 2 + node.x * wide, margin + node.y * (height - 2 * margin)];
  }

  /** Messages keep to the right, so that both directions can be seen. */
  function pointOnWay({from, to}, share) {
    const [x1, y1] = moment.nodes[from].point, [x2, y2] = moment.nodes[to].point;
    if (from === to) return [x1 + 1.6 * radius * Math.sin(share * 2 * Math.PI), y1 + radius * (1 - Math.cos(share * 2 * Math.PI))];
    const aside = 4 / (Math.hypot(x2 - x1, y2 - y1) || 1);
    return [x1 + share * (x2 - x1) - aside * (y2 - y1), y1 + share * (y2 - y1) + aside * (x2 - x1)];
  }

  function stroke(style, lineWidth, dash = []) {
    Object.assign(pen, {strokeStyle: style, lineWidth});
    pen.setLineDash(dash);
    pen.stroke();
    pen.setLineDash([]);
  }

  function addLine(from, to) {
    pen.moveTo(...from);
    pen.lineTo(...to);
  }

  function addCross([x, y], half) {
    addLine([x - half, y - half], [x + half, y + half]);
    addLine([x - half, y + half], [x + half, y - half]);
  }

  function write(text, x, y, style, font = FONT) {
    Object.assign(pen, {font, textAlign: 'center', lineJoin: 'round', strokeStyle: colour.paper, lineWidth: 3, fillStyle: style});
    const half = pen.measureText(text).width / 2 + 2, middle = Math.max(half, Math.min(width - half, x));
    pen.strokeText(text, middle, y);
    pen.fillText(text, middle, y);
  }

  function drawNetwork() {
    const {nodes, cuts, partition} = moment;
    pen.beginPath();
    if (run.scene.links.length < 1500) run.scene.links.forEach(([from, to]) => addLine(nodes[from].point, nodes[to].point));
    stroke(colour.grid, 1.5);
    pen.beginPath();
    for (const {parts: [senders, receivers]} of cuts.filter(cut => !cut.isPartition)) {
      senders.slice(0, 20).forEach(from => receivers.slice(0, 20).forEach(to => addLine(nodes[from].point, nodes[to].point)));
    }
    partition?.parts.forEach((_, i, parts) => {
      const [x] = pointOf({x: i / parts.length, y: 0});
      if (i) addLine([x, 4], [x, height - 4]);
    });
    stroke(colour.series[1], partition ? 4 : 2, [9, 7]);
  }

  function drawFlights(type, flights) {
    const isFaint = run.isHeartbeat[type], look = run.look[type], style = colour.series[look % 6];
    const areFew = moment.flights.length <= FEW_FLIGHTS, size = isFaint ? 3 : areFew ? 6 : 2.5;
    if (areFew) {
      pen.globalAlpha = isFaint ? 0.1 : 0.3;
      pen.beginPath();
      flights.forEach(flight => addLine(pointOnWay(flight, Math.max(0, flight.share - 0.25)), flight.point));
      stroke(style, 2);
    }
    pen.globalAlpha = isFaint ? 0.35 : 1;
    pen.fillStyle = style;
    pen.beginPath();
    for (const {point: [x, y], isOver} of flights) {
      if (!isOver && areFew) addMark(pen, look, x, y, size);
      else if (!isOver) pen.fillRect(x - size, y - size, 2 * size, 2 * size);
    }
    pen.fill();
    pen.beginPath();
    flights.filter(flight => flight.isOver).forEach(flight => addCross(flight.point, size + 1));
    stroke(colour.bad, isFaint ? 1.5 : 3);
    pen.globalAlpha = 1;
    if (!isFaint && width > 500 && moment.flights.filter(flight => !run.isHeartbeat[flight.type]).length <= LABELLED_MAX) {
      flights.forEach(({point: [x, y], isOver}) => write(run.names[type] + (isOver ? ' lost' : ''), x, y - 11, style));
    }
  }

  function drawNode(node, position, isSelected) {
    const [x, y] = node.point, role = node.roles[0], {rumour} = moment;
    const isInformed = rumour?.reached.get(position) <= moment.nanos;
    const tint = node.outage ? colour.series[5] : role ? colour.series[role.look] : isInformed && colour.series[run.look[rumour.type] % 6];
    pen.beginPath();
    pen.arc(x, y, role ? Math.max(radius, 7) : radius, 0, 2 * Math.PI);
    pen.fillStyle = colour.paper;
    pen.fill();
    if (tint) {
      Object.assign(pen, {fillStyle: tint, globalAlpha: radius < 10 && !node.outage ? 1 : 0.35}).fill();
      pen.globalAlpha = 1;
    }
    stroke(tint || (node.isStarted ? colour.ink : colour.grid), role ? 4 : 1.5, node.outage === 'paused' ? [4, 3] : []);
    pen.beginPath();
    if (node.outage === 'down') addCross(node.point, radius * 0.8);
    stroke(colour.series[1], radius < 10 ? 1.5 : 3);
    pen.beginPath();
    if (isSelected) pen.arc(x, y, radius + 6, 0, 2 * Math.PI);
    stroke(colour.ink, 1, [3, 3]);
  }

  function nameNode(node, isSelected) {
    const [x, y] = node.point, isNamed = moment.nodes.length <= NAMED_MAX;
    const state = [node.outage, ...node.roles.map(role => role.label)].filter(Boolean).join(', ');
    if (isNamed || isSelected) {
      write(node.name, x, measure(node.name) < 2 * radius + 10 ? y + 4.5 : y + radius + 15, node.isStarted ? colour.ink : colour.faint);
    }
    if (state && (isNamed || node.roles.length && moment.nodes.filter(other => other.roles.length).length < 10)) {
      write(state, x, y - radius - 7, node.outage ? colour.series[1] : colour.series[node.roles[0].look], 'bold ' + FONT);
    }
  }

  function draw(ofRun, now, colours, selected) {
    [run, moment, colour, width, height] = [ofRun, now, colours, canvas.clientWidth, canvas.clientHeight];
    const scale = devicePixelRatio, count = moment.nodes.length;
    if (canvas.width !== Math.round(width * scale)) canvas.width = Math.round(width * scale);
    if (canvas.height !== Math.round(height * scale)) canvas.height = Math.round(height * scale);
    pen.setTransform(scale, 0, 0, scale, 0, 0);
    pen.clearRect(0, 0, width, height);
    radius = Math.max(2, Math.min(22, Math.min(width, height) / (run.scene.links.length ? 4.5 * Math.sqrt(2 * count) : count)));
    moment.nodes.forEach(node => node.point = pointOf(node));
    const byType = run.names.map(() => []);
    for (const flight of moment.flights) {
      flight.point = pointOnWay(flight, flight.share);
      byType[flight.type].push(flight);
    }
    drawNetwork();
    byType.forEach((flights, type) => flights.length && drawFlights(type, flights));
    moment.nodes.forEach((node, position) => drawNode(node, position, position === selected));
    moment.nodes.forEach((node, position) => nameNode(node, position === selected));
  }

  /** The position of the node at a point, or -1; and else the message that is near it. */
  function find(x, y) {
    const distance = ({point}) => Math.hypot(point[0] - x, point[1] - y);
    const nearest = (things, most) => things.filter(thing => distance(thing) <= most).sort((a, b) => distance(a) - distance(b))[0];
    const node = moment.nodes.indexOf(nearest(moment.nodes, radius + 3));
    return {node, flight: node < 0 ? nearest(moment.flights.filter(flight => !flight.isOver), 18) : undefined};
  }

  return {draw, find};
}
