function line(pen, x1, y1, x2, y2) {
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x2, y2);
  pen.stroke();
}

/** Draws a view with a pen: the context of a canvas, or an SvgPen. */
function draw(view, pen, colour) {
  const {run, selected, width, left, position, toX, toY, height, countArrows} = view;
  const labels = createLabels(pen, colour.paper, width);
  const frame = framePainter(view, pen, colour, labels), events = eventPainter(view, pen, colour, labels);
  pen.lineJoin = 'round';
  pen.font = FONT;
  pen.lineWidth = 1;
  pen.setLineDash([]);
  const bottom = height() - 8;
  frame.drawOverview();
  frame.drawTicks(bottom);
  labels.write();
  pen.save();
  pen.beginPath();
  pen.rect(left, 34, width - left, bottom - 34);
  pen.clip();
  frame.drawSpans(bottom);
  frame.drawMarks(bottom);
  labels.write();
  pen.restore();
  pen.save();
  pen.beginPath();
  pen.rect(0, HEAD - 4, width, bottom - HEAD + 8); // the names of the outer rows reach beyond them
  pen.clip();
  frame.drawRows();
  pen.beginPath();
  pen.rect(left, HEAD, width - left, bottom - HEAD);
  pen.clip();
  if (selected >= 0 && run.isLocal(selected)) {
    pen.fillStyle = colour.ink;
    labels.label(short(run, selected), toX(position(selected)) + 9, toY(run.node[selected]) - 9);
  }
  const count = countArrows();
  if (count > DENSE) {
    events.drawDensity();
  } else {
    const visible = events.visibleEvents();
    events.nameEvents(visible);
    events.drawArrows(count);
    events.drawEvents(visible);
  }
  events.drawSelection();
  labels.write();
  pen.restore();
}

/**
 * Keeps the drawing of a view on a canvas: on the screen, on paper and in files.
 *
 * @param onResize called after the view has got another width
 */
function createScreen(view, canvas, onResize) {
  const {timeAt, height} = view;
  const pen = canvas.getContext('2d', {alpha: false});
  let isQueued = false;

  function colours(isPaper) {
    canvas.classList.toggle('on-paper', isPaper);
    const style = getComputedStyle(canvas);
    const of = name => style.getPropertyValue('--' + name).trim();
    const read = {paper: of('paper'), ink: of('ink'), faint: of('faint'), grid: of('grid'),
      series: [0, 1, 2, 3, 4, 5].map(i => of('c' + i))};
    canvas.classList.remove('on-paper');
    read.bad = read.paper === '#ffffff' ? '#b3261e' : '#ff8a80';
    return read;
  }

  function redraw() {
    if (!isQueued && view.run) {
      isQueued = true;
      requestAnimationFrame(() => {
        isQueued = false;
        paint(colours(false));
      });
    }
  }

  function paint(colour) {
    const {from, to, width} = view;
    const scale = devicePixelRatio || 1;
    const high = height();
    if (canvas.width !== Math.round(width * scale) || canvas.height !== Math.round(high * scale)) {
      canvas.width = Math.round(width * scale);
      canvas.height = Math.round(high * scale);
      canvas.style.height = high + 'px';
    }
    pen.setTransform(scale, 0, 0, scale, 0, 0);
    pen.fillStyle = colour.paper;
    pen.fillRect(0, 0, width, high);
    draw(view, pen, colour);
    canvas.setAttribute('aria-label', `Space-time diagram from ${words(from)} to ${words(to)}`);
  }

  /** The time at a place of the axis, with as many digits as the part in sight needs. */
  function words(place) {
    const {from, to} = view;
    return seconds(timeAt(place), Math.min(9, Math.max(3, 4 - Math.floor(Math.log10((timeAt(to) - timeAt(from)) / 1e9 + 1e-9)))));
  }

  /** Saves the visible part. On a page with several diagrams, the heading of this diagram names the picture. */
  const save = (format, heading) =>
    savePicture(pictureOfDiagram(view, colours(true), heading ?? document.title), `space-time ${heading ?? ''}`, format);

  function resize() {
    view.width = Math.max(300, canvas.clientWidth);
    onResize();
    redraw();
  }

  new ResizeObserver(resize).observe(canvas.parentNode);
  addEventListener('beforeprint', () => view.run && paint(colours(true)));
  addEventListener('afterprint', redraw);
  return {colours, redraw, resize, save};
}
