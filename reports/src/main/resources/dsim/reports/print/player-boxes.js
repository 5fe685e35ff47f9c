// The boxes on the stage: the contents of a step's messages, and the chain of cards below the nodes.

const BOX_LINE = 16, BOX_PADDING = 6, CARDS_HEIGHT = 124;

const boxHeight = lines => lines.length * BOX_LINE + BOX_PADDING;

/** Draws lines of text in a frame. The first line is a heading. */
function drawBox(pen, lines, [left, top, width], style, colour) {
  Object.assign(pen, {fillStyle: colour.paper, strokeStyle: style, lineWidth: 1.5, textAlign: 'left'});
  pen.fillRect(left, top, width, boxHeight(lines));
  pen.strokeRect(left, top, width, boxHeight(lines));
  lines.forEach((line, i) => {
    Object.assign(pen, {font: i ? FONT : 'bold ' + FONT, fillStyle: i ? colour.ink : style});
    pen.fillText(line, left + BOX_PADDING, top + (i + 1) * BOX_LINE - 1, width - 2 * BOX_PADDING);
  });
}

/**
 * Shows the content of the first message of each type, as near to the message as there is room. Returns the contents that found no room.
 *
 * @param place finds room for a label; see createLabelRoom
 */
function drawContents(pen, run, flights, place, colour) {
  const homeless = [];
  for (const [flight] of [...groupBy(flights, each => each.type).values()].slice(0, 3)) {
    const {content: lines, point, type} = flight;
    const half = Math.max(...lines.map((line, i) => measure(line) * (i ? 1 : 1.15))) / 2 + BOX_PADDING, high = boxHeight(lines) / 2;
    flight.box = place.box(half, high, point);
    if (!flight.box) {
      homeless.push(lines);
      continue;
    }
    const {x, y} = flight.box, style = colour.series[run.look[type] % 6];
    Object.assign(pen, {strokeStyle: style, lineWidth: 1});
    pen.beginPath();
    pen.moveTo(...point);
    pen.lineTo(x, y);
    pen.stroke();
    drawBox(pen, lines, [x - half, y - high, 2 * half], style, colour);
  }
  return homeless;
}

/** Draws the cards side by side. A card that does not point to its neighbour has a broken link. */
function drawCards(pen, looks, top, width, colour) {
  const gap = width / 18, each = Math.min(240, (width - 4 + gap) / looks.length - gap);
  looks.forEach((look, i) => {
    const left = (width + gap) / 2 + (i - looks.length / 2) * (each + gap), [{title, rows}] = look.tables;
    const lines = [title, ...rows.slice(0, 4).map(row => row.join(' '))], isLinked = look.pointer >= 0;
    drawBox(pen, lines, [left, top + 4, each], tintOf(look, colour) ?? colour.ink, colour);
    Object.assign(pen, {font: 'bold ' + FONT, textAlign: 'center', fillStyle: tintOf(look, colour) ?? colour.ink});
    pen.fillText(look.label, left + each / 2, top + boxHeight(lines) + 22, each + gap / 2);
    Object.assign(pen, {font: 'bold ' + FONT.replace('13', '28'), fillStyle: isLinked ? colour.ink : colour.bad});
    if (i) pen.fillText(isLinked ? '←' : '✗', left - gap / 2, top + 40, gap);
  });
}
