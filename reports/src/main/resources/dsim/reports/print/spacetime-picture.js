/** The visible part of a diagram with a title, a legend and the names of its axes, as the text of an SVG file. */
function pictureOfDiagram(view, colour, subject) {
  const MARGIN = 12, LINE = 20, SYMBOL = 34, TITLE_FONT = '15px system-ui, sans-serif';
  const {run} = view, width = Math.round(view.width), height = Math.round(view.height());
  const title = wrapText(`Space-time diagram: ${subject}`, TITLE_FONT, width);
  let x = 0, y = (title.length + 1) * LINE;
  const legend = run.looks.filter(name => !view.hiddenNames[name]).slice(0, 30).map(name => {
    const wide = SYMBOL + measure(run.names[name]) + 24;
    if (x > 0 && x + wide > width) [x, y] = [0, y + LINE];
    x += wide;
    return {name, x: x - wide, y};
  });
  const top = y + MARGIN, pen = new SvgPen(width + 2 * MARGIN, top + height + LINE + MARGIN, colour.paper);
  const write = (text, left, baseline, textAlign = 'left', font = FONT) =>
    Object.assign(pen, {font, textAlign, fillStyle: colour.ink}).fillText(text, left, baseline);
  pen.save();
  pen.translate(MARGIN, 0);
  title.forEach((text, i) => write(text, 0, (i + 1) * LINE, 'left', TITLE_FONT));
  for (const entry of legend) {
    Object.assign(pen, {strokeStyle: colour.series[run.look[entry.name] % 6], lineWidth: 2}).setLineDash(run.dash[entry.name]);
    line(pen, entry.x, entry.y - 4, entry.x + SYMBOL, entry.y - 4);
    write(run.names[entry.name], entry.x + SYMBOL + 6, entry.y);
  }
  pen.translate(0, top);
  write('node', 0, HEAD - 6);
  write(view.byOrder ? 'time, with one step for each event' : 'time', width, height + MARGIN, 'right');
  draw(view, pen, colour);
  pen.restore();
  return String(pen);
}
