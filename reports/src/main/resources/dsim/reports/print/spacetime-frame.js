/** Draws what surrounds the events: the strip of the whole run, the axis, faults, roles, checks and rows. */
function framePainter(view, pen, colour, {label}) {
  const {run, shown, rowOf, byOrder, from, to, scroll, width, left, row} = view;
  const {ofTime, placeOf, timeAt, toX, toY, height} = view;

  /** The whole run in a strip of real time: how many events when, faults, failed checks, and the part in sight. */
  function drawOverview() {
    const wide = Math.max(1, Math.round(width - left));
    const toStrip = nanos => left + Math.max(0, Math.min(1, nanos / Math.max(1, run.end))) * wide;
    let overview = run.overview;
    if (!overview || overview.length !== wide) {
      overview = run.overview = new Float32Array(wide);
      const scale = (wide - 1) / Math.max(1, run.end), time = run.time;
      const each = Math.ceil(run.kind.length / 1e6); // more would not change the picture
      for (let i = 0; i < run.kind.length; i += each) overview[time[i] * scale | 0]++;
      const most = Math.log1p(overview.reduce((a, b) => Math.max(a, b), 1));
      for (let x = 0; x < wide; x++) overview[x] = Math.log1p(overview[x]) / most;
    }
    pen.fillStyle = colour.grid;
    pen.fillRect(left, 2, wide, 24);
    pen.fillStyle = colour.faint;
    pen.beginPath();
    pen.moveTo(left, 26);
    for (let x = 0; x < wide; x++) {
      if (overview[x]) {
        const top = 26 - overview[x] * 20;
        pen.lineTo(left + x, 26);
        pen.lineTo(left + x, top);
        pen.lineTo(left + x + 1, top);
        pen.lineTo(left + x + 1, 26);
      }
    }
    pen.closePath();
    pen.globalAlpha = 0.6;
    pen.fill();
    pen.globalAlpha = 1;
    pen.fillStyle = colour.series[1];
    for (const span of run.spans) if (!span.node) pen.fillRect(toStrip(span.from) - 1, 2, 2, 24);
    pen.fillStyle = colour.bad;
    for (const mark of run.marks) if (mark.isFailure) pen.fillRect(toStrip(mark.at) - 1, 2, 2, 24);
    const a = toStrip(timeAt(from)) - 2, b = toStrip(timeAt(to)) + 2;
    pen.fillStyle = colour.series[0];
    pen.globalAlpha = 0.2;
    pen.fillRect(a, 2, b - a, 24);
    pen.globalAlpha = 1;
    pen.strokeStyle = colour.series[0];
    pen.lineWidth = 1.5;
    pen.beginPath();
    pen.rect(a, 2, b - a, 24);
    pen.stroke();
    pen.lineWidth = 1;
    pen.fillStyle = colour.faint;
    pen.textAlign = 'right';
    pen.fillText('run', left - 8, 18);
  }

  function drawTicks(bottom) {
    const span = (to - from) / (byOrder ? 1 : 1e9);
    const rough = span / Math.max(2, (width - left) / 110);
    const power = 10 ** Math.floor(Math.log10(rough));
    const step = [1, 2, 5, 10].map(each => each * power).find(each => each >= rough);
    const digits = Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
    const ticks = [];
    for (let tick = Math.ceil(from / (byOrder ? 1 : 1e9) / step) * step; tick <= from / (byOrder ? 1 : 1e9) + span; tick += step) {
      if (tick > -step / 2 && toX(byOrder ? tick : tick * 1e9) >= left) ticks.push(tick);
    }
    const texts = byOrder ? distinct(ticks.map(timeAt)) : ticks.map(tick => tick.toFixed(digits) + ' s');
    pen.strokeStyle = colour.grid;
    pen.fillStyle = colour.faint;
    ticks.forEach((tick, i) => {
      const x = toX(byOrder ? tick : tick * 1e9);
      line(pen, x, HEAD - 4, x, bottom);
      if (texts[i] !== texts[i - 1]) label(texts[i], x, HEAD - 7, 'center');
    });
  }

  /** Times with as many digits as tell different ones apart. Several events can have the same time. */
  function distinct(times) {
    for (let digits = 3; ; digits++) {
      const texts = times.map(nanos => (nanos / 1e9).toFixed(digits) + ' s');
      if (digits === 9 || new Set(texts).size === new Set(times).size) return texts;
    }
  }

  /** Roles, crashes and pauses tint the row of a node; faults are named above the rows. */
  function drawSpans(bottom) {
    for (const span of run.states) {
      const x1 = Math.max(left, toX(ofTime(span.from))), x2 = Math.min(width, toX(ofTime(span.to)));
      if (x2 < left || x1 > width || x2 < x1) continue;
      if (span.node === '') {
        pen.fillStyle = colour.series[1];
        pen.globalAlpha = 0.07;
        pen.fillRect(x1, 34, x2 - x1, bottom - 34);
        pen.globalAlpha = 1;
        pen.fillRect(x1, 34, Math.max(2, x2 - x1), 2);
        label(span.label, x1 + 2, 48);
        continue;
      }
      const node = run.nodes.indexOf(span.node);
      if (rowOf[node] < 0) continue;
      const y = toY(node) - row / 2;
      if (y + row < HEAD || y > bottom) continue;
      pen.fillStyle = span.isDown ? colour.ink : colour.series[span.look];
      pen.globalAlpha = span.isDown ? 0.3 : 0.2;
      pen.fillRect(x1, Math.max(HEAD, y + 1), x2 - x1, row - 2);
      pen.globalAlpha = 1;
      if (row > 14 && x2 - x1 > measure(span.label) + 8) label(span.label, x1 + 4, y + Math.min(13, row - 3));
    }
  }

  function drawMarks(bottom) {
    const onset = Number.isFinite(run.scene.onset) ? [{at: run.scene.onset, event: -1, isFailure: true, label: '✗ false from here on'}] : [];
    for (const mark of [...onset, ...run.marks].sort((a, b) => b.isFailure - a.isFailure)) {
      const x = toX(placeOf(mark));
      if (x < left || x > width) continue;
      pen.strokeStyle = pen.fillStyle = mark.isFailure ? colour.bad : colour.series[2];
      pen.lineWidth = mark.isFailure ? 2 : 1;
      pen.setLineDash(mark.isFailure ? [] : [2, 4]);
      line(pen, x, 52, x, bottom);
      pen.setLineDash([]);
      const text = mark.label;
      const isRight = x + measure(text) > width;
      if (!label(text, isRight ? x - 4 : x + 4, 63, isRight ? 'right' : 'left')) {
        label(text[0], x + 3, 63);
      }
    }
    pen.lineWidth = 1;
  }

  function drawRows() {
    const every = Math.ceil(14 / row);
    pen.strokeStyle = colour.grid;
    const bottom = height();
    for (let i = Math.floor(scroll / row); i < shown.length && HEAD + i * row - scroll < bottom; i++) {
      const node = shown[i], y = toY(node);
      if (row >= 6) line(pen, left, y, width, y);
      if (i % every === 0) {
        pen.fillStyle = colour.ink;
        pen.textAlign = 'right';
        pen.fillText(fitted(run.shownNames[node], left - 12), left - 8, y + 4.5);
      }
    }
  }

  return {drawOverview, drawTicks, drawSpans, drawMarks, drawRows};
}
