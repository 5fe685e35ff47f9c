const FONT = '13px system-ui, sans-serif';
const textWidths = new Map();
const ruler = Object.assign(document.createElement('canvas').getContext('2d'), {font: FONT});

/** The width of a text in pixels. */
function measure(text) {
  if (!textWidths.has(text)) {
    if (textWidths.size > 5000) textWidths.clear();
    textWidths.set(text, ruler.measureText(text).width);
  }
  return textWidths.get(text);
}

/** Shortens a name to a width in pixels. The middle is left out, because the names of nodes differ at their ends. */
function fitted(name, width) {
  const letters = [...name];
  let text = name;
  for (let kept = letters.length >> 1; kept > 0 && measure(text) > width; kept--) {
    text = [...letters.slice(0, kept), '…', ...letters.slice(-kept)].join('');
  }
  return text;
}

/** The texts of one drawing. They do not overlap: the first one at a place wins. A text at the right edge moves left. */
function createLabels(pen, paper, width) {
  const labels = [], waiting = [];

  /** Reserves the place of a text, unless another text is there, for write. */
  function label(text, x, y, align = 'left') {
    const wide = measure(text);
    const wanted = align === 'center' ? x - wide / 2 : align === 'right' ? x - wide : x;
    if (wanted > width + 10) return false; // it belongs to something out of sight
    const start = Math.min(wanted, width - wide - 2);
    if (labels.some(other => start < other[0] + other[2] + 4 && other[0] < start + wide + 4 && Math.abs(other[1] - y) < 13)) {
      return false;
    }
    labels.push([start, y, wide, text]);
    waiting.push([text, x + start - wanted, y, align, pen.fillStyle]);
    return true;
  }

  /** Writes the texts above what has been drawn. */
  function write() {
    pen.globalAlpha = 1;
    pen.strokeStyle = paper; // so that lines behind a text do not disturb
    pen.lineWidth = 3;
    for (const [text, x, y, align, colour] of waiting.splice(0)) {
      pen.textAlign = align;
      pen.fillStyle = colour;
      pen.strokeText(text, x, y);
      pen.fillText(text, x, y);
    }
    pen.lineWidth = 1;
  }

  /** Whether the same text is near a point. */
  const isNamed = (text, x, y) => labels.some(other => other[3] === text && Math.abs(other[0] - x) < 120 && Math.abs(other[1] - y) < 60);

  return {label, write, isNamed};
}
