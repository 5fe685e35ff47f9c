// Saves the drawings of a page as pictures that stand alone.

/** Lets the browser save a picture, given as the text of an SVG file, in the format 'svg' or 'png'. */
async function savePicture(text, title, format) {
  const svg = text.replace(/\p{Surrogate}/gu, ''); // half an emoji, at the end of a text that was cut, is no valid XML
  const blob = format === 'svg' ? new Blob([svg], {type: 'image/svg+xml'}) : await rasterize(svg);
  const name = title.toLowerCase().replaceAll('α', 'alpha').match(/[\p{L}\p{N}]+/gu)?.join('-').slice(0, 100) ?? 'chart';
  Object.assign(document.createElement('a'), {href: URL.createObjectURL(blob), download: `${name}.${format}`}).click();
}

async function rasterize(svg) {
  const SCALE = 3; // sharp enough for print
  const image = Object.assign(new Image(), {src: 'data:image/svg+xml,' + encodeURIComponent(svg)});
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), {width: SCALE * image.width, height: SCALE * image.height});
  canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise(resolve => canvas.toBlob(resolve));
}

/** Breaks a text into lines of a width in pixels. */
function wrapText(text, font, width) {
  const ruler = Object.assign(document.createElement('canvas').getContext('2d'), {font}), lines = [];
  for (const word of text.match(/[^ \n]+/g) ?? []) {
    const fits = lines.length && ruler.measureText(`${lines.at(-1)} ${word}`).width <= width;
    lines.push(fits ? `${lines.pop()} ${word}` : word);
  }
  return lines;
}

/** Copies a drawing in its light colours. Styles become attributes, since word processors know no CSS variables. */
function copyOnPaper(drawing) {
  const OF_SHAPES = ['fill', 'fill-opacity', 'opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linejoin'];
  const OF_TEXTS = ['fill', 'font-size', 'font-weight'];
  const painted = root => root.querySelectorAll('path, line, rect, circle, text');
  const copy = drawing.cloneNode(true), originals = painted(drawing);
  drawing.classList.add('on-paper');
  painted(copy).forEach((element, i) => {
    const style = getComputedStyle(originals[i]);
    for (const name of element.tagName === 'text' ? OF_TEXTS : OF_SHAPES) {
      element.setAttribute(name, style.getPropertyValue(name).replaceAll('px', ''));
    }
    element.removeAttribute('style');
  });
  drawing.classList.remove('on-paper');
  return copy;
}

/** The wide drawing of a figure with its caption, as the text of an SVG file. */
function pictureOfFigure(figure) {
  const MARGIN = 12, LINE = 18, FAMILY = 'Helvetica, Arial, sans-serif';
  const drawing = figure.querySelector('svg'), box = drawing.viewBox.baseVal, picture = copyOnPaper(drawing);
  const set = (element, attributes) => {
    Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
    return element;
  };
  const create = (tag, attributes) => set(document.createElementNS(picture.namespaceURI, tag), attributes);
  const caption = wrapText(figure.querySelector('figcaption')?.textContent ?? '', `13px ${FAMILY}`, box.width - 2 * MARGIN);
  caption.forEach((line, i) =>
    picture.appendChild(create('text', {y: box.height + (i + 1) * LINE, 'font-size': 13, fill: '#57606a'})).append(line));
  const x = box.x - MARGIN, width = box.width + 2 * MARGIN, height = Math.ceil(box.height) + caption.length * LINE + MARGIN;
  picture.querySelector('desc').after(create('rect', {x, width, height, fill: '#ffffff'}));
  set(picture, {viewBox: `${x} 0 ${width} ${height}`, width, height, 'font-family': FAMILY});
  return new XMLSerializer().serializeToString(picture);
}

// The listener is on the document, because the playground replaces its figures with each run.
document.addEventListener('click', ({target}) => {
  const figure = target.closest('figure'), format = target.dataset.save;
  if (figure && format) savePicture(pictureOfFigure(figure), figure.querySelector('title').textContent, format);
});
