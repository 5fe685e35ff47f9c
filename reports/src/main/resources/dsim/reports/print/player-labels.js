/** Among more nodes than these, only those in rare states have labels and arrows. */
const NAMED_MAX = 60;

const MARK_RADIUS = 5;

/**
 * Finds room for the labels of a stage: beside their nodes, away from a centre if possible, and clear of nodes and earlier labels.
 *
 * @param discs the nodes, each with its point
 * @param links the ends of links, which a label covers only if it has no other place
 */
function createLabelRoom(discs, radius, width, height, links) {
  const LINE = 14, DIRECTIONS = [[0, -1], [0, 1], [1, 0], [-1, 0], [0.7, -0.7], [-0.7, -0.7], [0.7, 0.7], [-0.7, 0.7]];
  const taken = [];

  const overlaps = (a, b) => Math.abs(a.x - b.x) < a.half + b.half + 3 && Math.abs(a.y - b.y) < a.high + b.high;
  const touches = (box, [x, y]) =>
    Math.hypot(Math.max(0, Math.abs(x - box.x) - box.half), Math.max(0, Math.abs(y - box.y) - box.high + 1)) < radius;

  /** A line misses a box if it ends before the box on one axis, or if all corners of the box lie on one side of it. */
  const crosses = (box, [[ax, ay], [bx, by]]) =>
    Math.abs(box.x - (ax + bx) / 2) < box.half + Math.abs(bx - ax) / 2 && Math.abs(box.y - (ay + by) / 2) < box.high + Math.abs(by - ay) / 2
        && Math.abs((bx - ax) * (box.y - ay) - (by - ay) * (box.x - ax)) < box.half * Math.abs(by - ay) + box.high * Math.abs(bx - ax);

  /** Takes the first free place beside a point. */
  function take(half, high, [x, y], distance, [centreX, centreY]) {
    const outwards = ([dx, dy]) => dx * (x - centreX) + dy * (y - centreY);
    const boxes = [...DIRECTIONS].sort((a, b) => outwards(b) - outwards(a)).map(([dx, dy]) => ({half, high,
      x: Math.max(half + 1, Math.min(width - half - 1, x + dx * distance + Math.sign(dx) * half)), y: y + dy * distance + Math.sign(dy) * high}));
    const clear = boxes.filter(box => !links.some(link => crosses(box, link)));
    for (const box of new Set([...clear, ...boxes])) {
      if (box.y >= high && box.y <= height - high && !taken.some(other => overlaps(box, other))
          && !discs.some(disc => touches(box, disc.point))) {
        taken.push(box);
        return box;
      }
    }
  }

  return {
    /** The middle of the first line of a label, or nothing if there is no room. */
    label(lines, point, distance, centre) {
      const half = Math.max(...lines.map(line => measure(line.text) * (line.isBold ? 1.12 : 1))) / 2, high = lines.length * LINE / 2;
      const box = take(half, high, point, distance, centre);
      return box && [box.x, box.y - high + LINE - 3, LINE];
    },
    /** Keeps later boxes away from a point. */
    spare: ([x, y], half = 6) => taken.push({x, y, half, high: 8}),
    /** The nearest point above or below a given point at which a line of text hides no earlier label. */
    clear([x, y], half) {
      const isFree = shift => !taken.some(other => overlaps({x, y: y + shift, half, high: LINE}, other));
      return [x, y + ([0, -8, 8, -16, 16, -24, 24].find(isFree) ?? 0)];
    },
    /** The middle of a box near a point. It is undefined if the box would hide something everywhere. */
    box(half, high, point) {
      let box;
      for (let distance = 16; !box && distance < Math.max(width, height) / 2; distance += 16) box = take(half, high, point, distance, [width / 2, height / 2]);
      return box;
    },
  };
}

/**
 * Writes the names and labels of a moment. Where room is short, rare states come first, and names shrink to their numbers.
 *
 * @param write draws a text around a point
 * @param place finds room for a label; see createLabelRoom
 */
function drawLabels({moment: {nanos, nodes, marks, partition}, geometry, radius, colour, selected, showsFields}, write, place) {
  const FEW = 10, BOLD = 'bold ' + FONT;
  const middle = geometry.ring.centre ?? [geometry.width / 2, geometry.height / 2];
  const fits = text => radius > 7.5 && measure(text) < 2 * radius + (radius < 13 ? 1 : 4);
  const familyOf = node => node.name.replace(/\d+$/, ''), stateOf = node => `${node.outage} ${node.roles.length} ${node.look.group}`;
  const families = groupBy(nodes, familyOf), states = groupBy(nodes, stateOf);
  const parts = partition?.parts.map(members => members.map(i => nodes[i]));
  const onPaths = new Set([...nodes, ...marks].flatMap(thing => thing.look.path ?? []).map(stop => nodes[stop]));
  const rank = node => node === nodes[selected] ? -1 : onPaths.has(node) ? 0 : states.get(stateOf(node)).length;

  /** Of a large family, only the first node has its whole name, unless all names fit. */
  const isNumbered = node => families.get(familyOf(node)).length > (nodes.length > 2 * FEW ? 3 : FEW)
      && !fits(families.get(familyOf(node)).at(-1).name);
  const showsIdentifier = ({identifier}) => identifier !== undefined && fits(identifier);
  const shortName = node => isNumbered(node) ? node.name.slice(familyOf(node).length) : node.name;
  const textInside = node => hasDial(node.look, radius) ? '' : [node.identifier ?? shortName(node)].find(fits) ?? '';
  const needsName = (node, inside) => inside !== node.name && !node.shownName.endsWith(' ' + inside)
      && (!isNumbered(node) || showsIdentifier(node) || hasDial(node.look, radius)
          || rank(node) <= 0 || !inside && rank(node) < FEW || families.get(familyOf(node))[0] === node);

  /** Labels point away from the middle of their part of a partition, or of their large family. */
  function centreOf(node) {
    const around = parts?.find(members => members.includes(node)) ?? families.get(familyOf(node));
    return around.length < (parts ? 2 : FEW) || geometry.ring && !parts ? middle
        : [0, 1].map(axis => around.reduce((sum, member) => sum + member.point[axis], 0) / around.length);
  }

  /** In a crowd, a label that most nodes share would only hide the others. The legend names their group. */
  const labels = groupBy(nodes, node => node.look.label);
  const isCommon = look => look.group && nodes.length > 2 * FEW && labels.get(look.label).length > nodes.length / 2;

  /** A role, a name or an identifier that the label has is not repeated. */
  function linesOf({shownName: name, identifier, look, outage, roles, isStarted}, hasName) {
    const state = [outage, ...roles.map(role => role.label).filter(role => !look.label.includes(role))].filter(Boolean).join(', ');
    const ofRole = roles.length ? colour.series[roles[0].look] : undefined;
    const isInside = showsIdentifier({identifier}) && look.label.endsWith(' ' + identifier);
    const words = look.label === name || isInside || isCommon(look) ? '' : look.label;
    const parts = showsFields || words.length > 20 ? words.split(showsFields ? /, (?=\w+=)/ : ', ') : [words];
    return [{text: hasName ? name : '', style: isStarted ? colour.ink : colour.faint},
      {text: look.clock ? timeOfDay(look, nanos) : '', style: colour.ink, isBold: true},
      {text: state, style: outage ? colour.series[1] : ofRole, isBold: true},
      ...parts.map((text, i) => ({text: (look.isWrong && text && i === parts.length - 1 ? '✗ ' : '') + text,
        style: tintOf(look, colour) ?? ofRole ?? colour.ink, isBold: look.isWrong || roles.length > 0}))].filter(line => line.text);
  }

  /** Returns whether there was room. */
  function label(thing, lines, distance, centre) {
    const [x, y, step] = lines.length && place.label(lines, thing.point, distance, centre) || [];
    if (!step) return false;
    lines.forEach((line, i) => write(line.text, x, y + i * step, line.style, line.isBold ? BOLD : FONT));
    thing.written = lines.map(line => line.text);
    return true;
  }

  const things = [...nodes, ...marks];
  for (const {look: {path = [], pathLabels = []}} of things) {
    pathLabels.forEach((text, i) => {
      const [from, to] = [path[i], path[i + 1]].map(stop => things[stop]?.point);
      // A label stands before the middle of its arrow, so that the labels of opposite arrows do not meet.
      if (!from || !to) return;
      const [x, y] = from.map((start, axis) => 0.7 * start + 0.3 * to[axis]);
      write(text, x, y + 4, colour.ink, BOLD, 10);
      place.spare([x, y], measure(text) / 2);
    });
  }
  for (const mark of marks.filter(each => each.point && each.look.label).slice(-NAMED_MAX)) {
    const line = {text: mark.look.label, style: tintOf(mark.look, colour) ?? colour.faint, isBold: Boolean(mark.look.group)};
    if (!mark.look.isOnRing) {
      const [x, y] = mark.labelPoint = place.clear(mark.point, measure(line.text) / 2 + 14);
      write(line.text, x, y + 4, line.style, BOLD, 14);
    } else if (!label(mark, [line], MARK_RADIUS + 5, middle)) label(mark, [line], 2 * radius + 5, middle);
  }
  for (const node of nodes.filter(each => nodes.length <= NAMED_MAX || rank(each) < FEW).sort((a, b) => rank(a) - rank(b))) {
    const inside = textInside(node), hasName = needsName(node, inside), centre = centreOf(node);
    write(inside, node.point[0], node.point[1] + 4.5, node.isStarted ? colour.ink : colour.faint);
    if (!label(node, linesOf(node, hasName), radius + 4, centre) && hasName) label(node, linesOf(node, false), radius + 4, centre);
  }
}

/**
 * Writes the type and the fields of each moving message where they hide no node and no label. Nodes have their labels outside, so the
 * labels of messages prefer the inside.
 */
function drawFlightLabels(run, flights, {geometry, colour}, write, place) {
  const FLIGHTS_LABELLED = 24, FIELDS = 2, LETTERS = 24;
  if (flights.length > FLIGHTS_LABELLED) return;
  for (const flight of flights) {
    const {sent, type, isOver, point} = flight, fields = isRecord(run, sent) ? fieldsOf(run, sent).slice(0, FIELDS) : [];
    const texts = [run.names[type] + (isOver ? ' lost' : ''), ...fields.map(field => cutTo(field, LETTERS))];
    const outside = [2 * point[0] - geometry.width / 2, 2 * point[1] - geometry.height / 2];
    const [x, y, step] = place.label(texts.map(text => ({text})), point, 9, outside) ?? [];
    if (!step) continue;
    texts.forEach((text, i) => write(text, x, y + i * step, colour.series[run.look[type] % 6]));
    flight.written = texts;
  }
}

function groupBy(things, keyOf) {
  const groups = new Map();
  for (const thing of things) {
    if (!groups.has(keyOf(thing))) groups.set(keyOf(thing), []);
    groups.get(keyOf(thing)).push(thing);
  }
  return groups;
}
