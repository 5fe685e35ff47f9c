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
  const FEW_FLIGHTS = 120, FEW_LINKS = 300, LABELLED_MAX = 10;
  const pen = canvas.getContext('2d');
  let run, moment, colour, geometry, radius, width, zoom;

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

  function write(text, x, y, style, font = FONT, halo = 3) {
    Object.assign(pen, {font, textAlign: 'center', lineJoin: 'round', strokeStyle: colour.paper, lineWidth: halo, fillStyle: style});
    const half = pen.measureText(text).width / 2 + 2, middle = Math.max(half, Math.min(width - half, x));
    pen.strokeText(text, middle, y);
    pen.fillText(text, middle, y);
  }

  function drawNetwork() {
    const {nodes, cuts, partition} = moment, {ring} = geometry;
    pen.beginPath();
    if (ring && !partition) pen.arc(...ring.centre, ring.radius, 0, 2 * Math.PI);
    stroke(colour.grid, 3);
    pen.beginPath();
    moment.links.forEach(([from, to]) => addLine(nodes[from].point, nodes[to].point));
    stroke(zoom > 1 || moment.links.length <= FEW_LINKS ? colour.faint : colour.grid, 1.5 / zoom); // many dark links would hide the nodes
    pen.beginPath();
    for (const {parts: [senders, receivers]} of cuts.filter(cut => !cut.isPartition)) {
      senders.slice(0, 20).forEach(from => receivers.slice(0, 20).forEach(to => addLine(nodes[from].point, nodes[to].point)));
    }
    partition?.parts.forEach((_, i, parts) => {
      if (i) addLine(...geometry.borderOf(i, parts.length));
    });
    stroke(colour.series[1], partition ? 4 : 2, [9, 7]);
  }

  /** Marks the way of each message that belongs to the trail of the failure. */
  function drawTrail() {
    for (const flight of moment.flights.filter(each => run.inTrail.has(each.sent))) {
      pen.beginPath();
      addLine(pointOnWay(flight, 0), pointOnWay(flight, flight.reach));
      stroke(TRAIL_COLOUR, 5);
      pen.beginPath();
      pen.arc(...flight.point, 13, 0, 2 * Math.PI);
      fill(TRAIL_COLOUR, 0.6);
    }
  }

  function drawFlights(type, flights) {
    const isFaint = run.isHeartbeat[type], look = run.look[type], style = colour.series[look % 6];
    const areFew = moment.flights.length <= FEW_FLIGHTS, size = isFaint || !areFew ? 3 : 6;
    if (areFew) {
      pen.globalAlpha = isFaint ? 0.1 : 0.3;
      pen.beginPath();
      flights.forEach(flight => addLine(pointOnWay(flight, Math.max(0, flight.share - 0.25)), flight.point));
      stroke(style, 2);
    }
    pen.globalAlpha = isFaint ? 0.35 : areFew ? 1 : 0.55;
    pen.fillStyle = style;
    pen.beginPath();
    flights.filter(flight => !flight.isOver).forEach((flight, i) => {
      addMark(pen, look, ...flight.point, size);
      if (i % 50 === 49) { // longer paths take disproportionately long
        pen.fill();
        pen.beginPath();
      }
    });
    pen.fill();
    pen.beginPath();
    flights.filter(flight => flight.isOver).forEach(flight => addCross(flight.point, size + 1));
    stroke(colour.bad, isFaint ? 1.5 : 3);
    pen.globalAlpha = 1;
    if (!isFaint && !run.scene.showsFields && width > 500
        && moment.flights.filter(flight => !run.isHeartbeat[flight.type]).length <= LABELLED_MAX) {
      flights.filter(({share}) => share > 0.15 && share < 0.85) // near a node, the name would be hidden
          .forEach(({point: [x, y], isOver}) => write(run.names[type] + (isOver ? ' lost' : ''), x, y - 11, style));
    }
  }

  /** Draws a message of a step as a bold arrow with a large mark. */
  function drawInFocus(flight, place) {
    const look = run.look[flight.type], style = colour.series[look % 6];
    const [from, to] = [0, flight.reach].map(share => ({point: pointOnWay(flight, share), look: {place: flight.isOver}}));
    drawArrow(from, to, style, 3);
    pen.beginPath();
    if (flight.isOver) {
      addCross(flight.point, 9);
      stroke(colour.bad, 4);
    } else {
      addMark(pen, look, ...flight.point, 7);
      fill(style, 1);
    }
    [0.3, 0.4, 0.5, 0.6, 0.7].forEach(share => place.spare(pointOnWay(flight, share)));
  }

  /** An arrow to the rim of a node or mark. A bent one keeps clear of the nodes that it passes on a ring. */
  function drawArrow(from, to, style, lineWidth, isBent = false) {
    if (!from.point || !to.point || from === to) return;
    const [x2, y2] = to.point, middle = from.point.map((start, axis) => (start + to.point[axis]) / 2);
    const [x1, y1] = isBent ? middle.map((at, axis) => at + 0.5 * (geometry.ring.centre[axis] - at)) : from.point;
    const length = Math.hypot(x2 - x1, y2 - y1), gap = (to.look.place ? MARK_RADIUS : radius) + 2;
    const head = Math.min(6 + 2 * lineWidth, length - gap - radius / 2);
    if (head < 2) return;
    const at = (back, aside) => [x2 - (back * (x2 - x1) + aside * (y2 - y1)) / length, y2 - (back * (y2 - y1) - aside * (x2 - x1)) / length];
    pen.beginPath();
    pen.moveTo(...from.point);
    pen.quadraticCurveTo(x1, y1, ...at(gap + head, 0));
    stroke(style, lineWidth);
    pen.beginPath();
    [at(gap, 0), at(gap + head, head / 2.2), at(gap + head, -head / 2.2)].forEach(corner => pen.lineTo(...corner));
    Object.assign(pen, {fillStyle: style}).fill();
  }

  function drawArrows(selected) {
    const things = [...moment.nodes, ...moment.marks];
    things.forEach((thing, position) => {
      const {pointer, path = [], isWrong} = thing.look, style = tintOf(thing.look, colour) ?? colour.faint;
      const isInFocus = isWrong || position === selected;
      pen.globalAlpha = isInFocus ? 1 : 0.6;
      if (pointer >= 0 && (isInFocus || moment.nodes.length <= NAMED_MAX)) drawArrow(thing, things[pointer], style, 1.5);
      pen.globalAlpha = thing.look.group ? 1 : 0.5;
      path.slice(1).forEach((stop, i) => drawArrow(things[path[i]], things[stop], style, 3, geometry.ring && !moment.partition && stop < moment.nodes.length));
    });
    pen.globalAlpha = 1;
  }

  function fill(style, alpha) {
    Object.assign(pen, {fillStyle: style, globalAlpha: alpha}).fill();
    pen.globalAlpha = 1;
  }

  /** Fills a share of the height of a node, from below. */
  function drawShare([x, y], share, style) {
    const angle = Math.asin(1 - 2 * share);
    pen.beginPath();
    pen.arc(x, y, radius, angle, Math.PI - angle);
    fill(style, radius < 13 ? 0.85 : 0.5);
  }

  /** Draws the hour marks and the hands of a node's clock. */
  function drawDial({point: [x, y], look}) {
    const hours = millisOnClock(look, moment.nanos) / 3_600_000;
    const addRay = (turns, from, to) => addLine(...[from, to].map(share =>
      [x + share * radius * Math.sin(2 * Math.PI * turns), y - share * radius * Math.cos(2 * Math.PI * turns)]));
    pen.beginPath();
    for (let hour = 0; hour < 12; hour++) addRay(hour / 12, hour % 3 ? 0.86 : 0.76, 1);
    stroke(colour.faint, 1);
    for (const [turns, length, lineWidth] of [[hours / 12, 0.5, 3], [hours, 0.8, 1.5]]) {
      pen.beginPath();
      addRay(turns, -0.08, length);
      stroke(colour.ink, lineWidth);
    }
  }

  function drawNode(node, position, isSelected) {
    const [x, y] = node.point, role = node.roles[0], {rumour} = moment, {look} = node;
    const isInformed = rumour?.reached.get(position) <= moment.nanos, ofGroup = tintOf(look, colour);
    const tint = node.outage ? colour.series[5]
        : ofGroup ?? (role ? colour.series[role.look] : isInformed && colour.series[run.look[rumour.type] % 6]);
    const addDisc = () => {
      pen.beginPath();
      pen.arc(x, y, role ? Math.max(radius, 7) : radius, 0, 2 * Math.PI);
    };
    pen.beginPath();
    if (position === moment.actor) pen.arc(x, y, radius + 5, 0, 2 * Math.PI);
    fill(colour.ink, 0.25);
    addDisc();
    fill(colour.paper, 1);
    if (tint) fill(tint, ofGroup && !node.outage ? 0.1 : radius < 10 && !node.outage ? 1 : 0.35);
    if (look.percent) drawShare(node.point, look.percent / 100, tint || colour.faint);
    addDisc();
    stroke(tint || (node.isStarted ? colour.ink : colour.grid), role ? 4 : look.isWrong ? 3 : radius < 4 ? 0.7 : 1.5,
        node.outage === 'paused' ? [4, 3] : []);
    if (hasDial(look, radius)) drawDial(node);
    pen.beginPath();
    if (node.outage === 'down') addCross(node.point, radius * 0.8);
    stroke(colour.series[1], radius < 10 ? 1.5 : 3);
    pen.beginPath();
    if (isSelected) pen.arc(x, y, radius + 6, 0, 2 * Math.PI);
    stroke(colour.ink, 1, [3, 3]);
  }

  /** A mark that a node would hide stands outside of the ring. While the nodes of a ring are set apart, it has no place. */
  function placeMark(mark) {
    if (moment.partition && geometry.ring) return;
    const [x, y] = mark.point = geometry.pointOf(geometry.placeOf(mark.look.place)), clear = radius + MARK_RADIUS + 2;
    if (mark.look.isOnRing && moment.nodes.some(({point}) => Math.hypot(point[0] - x, point[1] - y) < clear - MARK_RADIUS)) {
      mark.point = mark.point.map((at, axis) => at + (at - geometry.ring.centre[axis]) * clear / geometry.ring.radius);
    }
  }

  function drawMark({point, look}) {
    pen.beginPath();
    addMark(pen, 3, ...point, MARK_RADIUS);
    fill(tintOf(look, colour) ?? colour.faint, 1);
  }

  /** Whether a message can be seen, because neither its sender nor its receiver covers it. */
  const isBetweenNodes = ({from, to, point: [x, y]}) =>
    [from, to].map(node => moment.nodes[node].point).every(([nodeX, nodeY]) => Math.hypot(x - nodeX, y - nodeY) > radius);

  function drawNodesAndMessages(selected) {
    const byType = run.names.map(() => []);
    for (const flight of moment.flights) {
      flight.point = pointOnWay(flight, flight.share);
      if (!flight.content) byType[flight.type].push(flight);
    }
    const inFocus = moment.flights.filter(flight => flight.content);
    const links = run.scene.hasTopology && moment.links.length <= FEW_LINKS ? moment.links : [];
    const place = createLabelRoom(moment.nodes, radius, width, geometry.height, links.map(ends => ends.map(node => moment.nodes[node].point)));
    drawNetwork();
    drawTrail();
    byType.forEach((flights, type) => flights.length && drawFlights(type, flights));
    drawArrows(selected);
    inFocus.forEach(flight => drawInFocus(flight, place));
    moment.nodes.forEach((node, position) => drawNode(node, position, position === selected));
    moment.marks.filter(mark => mark.point && mark.look.isOnRing).forEach(drawMark);
    drawLabels({moment, geometry, radius, colour, selected, showsFields: run.scene.showsFields}, write, place);
    moment.contentsBeside = drawContents(pen, run, inFocus, place, colour);
    if (run.scene.showsFields && width > 500) drawFlightLabels(run, byType.flat().filter(isBetweenNodes), {geometry, colour}, write, place);
  }

  /** In full screen, the picture is drawn as if it were small, and then enlarged with all its labels. */
  function draw(ofRun, now, colours, selected) {
    zoom = document.fullscreenElement ? Math.max(1, Math.min(canvas.clientWidth / 720, canvas.clientHeight / (400 + rowsHeight(ofRun)))) : 1;
    const whole = canvas.clientWidth / zoom, high = canvas.clientHeight / zoom;
    const scale = devicePixelRatio * zoom, aboveFoot = high - footHeight(ofRun);
    const {ofNodes, ofSketch} = divideStage(isBesideStage(ofRun, now.sketch) ? undefined : now.sketch, whole, aboveFoot);
    if (run !== ofRun || geometry.width !== ofNodes[0] || geometry.height !== ofNodes[1]) {
      geometry = createGeometry(ofRun, ...ofNodes, aboveFoot > whole);
    }
    [run, moment, colour, width] = [ofRun, now, colours, geometry.width];
    if (canvas.width !== Math.round(whole * scale)) canvas.width = Math.round(whole * scale);
    if (canvas.height !== Math.round(high * scale)) canvas.height = Math.round(high * scale);
    pen.setTransform(scale, 0, 0, scale, 0, 0);
    pen.clearRect(0, 0, whole, high);
    radius = moment.partition && width < 500 ? Math.max(2, (1 - 0.3 * moment.apart) * geometry.radius) : geometry.radius;
    moment.nodes.forEach(node => node.point = geometry.pointOf(node));
    if (moment.partition) geometry.separate(moment.partition.parts.map(part => part.map(node => moment.nodes[node])), moment.apart);
    moment.marks.filter(mark => mark.look.place && !mark.look.isCard).forEach(placeMark);
    if (ofSketch) drawSketch(pen, moment.sketch, ofSketch, colour);
    drawNodesAndMessages(selected);
    drawCards(pen, moment.marks.map(mark => mark.look).filter(look => look.isCard), aboveFoot + rowsHeight(run), whole, colour);
    if (run.rows.length) drawRows(pen, run.rows.map(node => moment.nodes[node]), aboveFoot, whole, colour);
  }

  /** The position of the node at a point, or -1; and else the message that is near it. */
  function find(x, y) {
    const distance = ({point}) => Math.hypot(point[0] - x / zoom, point[1] - y / zoom);
    const nearest = (things, most) => things.filter(thing => distance(thing) <= most).sort((a, b) => distance(a) - distance(b))[0];
    const node = moment.nodes.indexOf(nearest(moment.nodes, radius + 3));
    return {node, flight: node < 0 ? nearest(moment.flights.filter(flight => !flight.isOver), 18) : undefined};
  }

  return {draw, find};
}
