const DASHES = [[], [12, 3], [10, 3, 2, 3], [5, 2]], HEARTBEAT_DASH = [2, 3];

/** The colour that marks the trail of a failure, on light and dark pages. */
const TRAIL_COLOUR = '#f2c200';

/** Draws messages and the other events. */
function eventPainter(view, pen, colour, {label, isNamed}) {
  const {run, shown, rowOf, hiddenNames, byOrder, from, to, scroll, selected, width, left, row} = view;
  const {position, ofTime, toX, toY, height, isHidden, isFaint, eachArrow, ends} = view;

  /** The part of an arrow in sight: the dashes of a line that reaches far beyond it would take seconds. */
  function visiblePart(a) {
    const [x1, y1, x2, y2] = ends(a);
    const low = left - 50, high = width + 50, slope = (y2 - y1) / (x2 - x1);
    const cut = x => x < low ? [low, y1 + (low - x1) * slope] : x > high ? [high, y1 + (high - x1) * slope] : null;
    return [...(cut(x1) || [x1, y1]), ...(cut(x2) || [x2, y2])];
  }

  /** Draws a broad band under the chosen messages, and a square under the other chosen events. */
  function highlight(isChosen, style, alpha) {
    pen.strokeStyle = pen.fillStyle = style;
    pen.globalAlpha = alpha;
    pen.lineWidth = 7;
    pen.beginPath();
    eachArrow(a => {
      if (isChosen(run.from[a])) {
        const [x1, y1, x2, y2] = ends(a);
        pen.moveTo(x1, y1);
        pen.lineTo(x2, y2);
      }
    });
    pen.stroke();
    for (let i = first(run.kind.length, j => position(j) >= from); i < run.kind.length && position(i) <= to; i++) {
      if (isChosen(i) && run.isLocal(i) && rowOf[run.node[i]] >= 0) {
        pen.fillRect(toX(position(i)) - 7, toY(run.node[i]) - 7, 14, 14);
      }
    }
    pen.globalAlpha = 1;
  }

  /** Highlights the differences from the previous run. Messages that are no longer sent are dashed. */
  function drawDifferences() {
    highlight(event => run.differs[event], colour.series[1], 0.35);
    pen.lineWidth = 2;
    pen.setLineDash([3, 5]);
    for (const gone of run.gone) {
      const x1 = toX(ofTime(gone.begin)), x2 = toX(ofTime(gone.end));
      if (x2 >= left && x1 <= width && rowOf[gone.from] >= 0 && rowOf[gone.to] >= 0) {
        line(pen, x1, toY(gone.from), x2, toY(gone.to));
      }
    }
    pen.setLineDash([]);
    pen.lineWidth = 1;
  }

  function drawArrows(count) {
    if (run.differs) drawDifferences();
    if (run.inTrail.size) highlight(event => run.inTrail.has(event), TRAIL_COLOUR, 0.6);
    const groups = [];
    eachArrow(a => {
      const key = run.look[run.name[run.from[a]]] * 2 + (isFaint(run.from[a]) && isFaint(run.to[a]) ? 0 : 1);
      (groups[key] ??= []).push(a);
    });
    const crosses = [];
    for (const key of Object.keys(groups).sort((a, b) => a % 2 - b % 2)) { // faint ones below the others
      const arrows = groups[key], index = key >> 1, type = run.look.indexOf(index), isFaded = key % 2 === 0;
      pen.strokeStyle = pen.fillStyle = colour.series[index % 6];
      pen.globalAlpha = isFaded ? 0.12 : count > 3000 || run.isHeartbeat[type] ? 0.5 : 1;
      pen.lineWidth = count > 1000 ? 0.8 : 1.4;
      pen.setLineDash(count > 1000 ? [] : run.dash[type]);
      for (let i = 0; i < arrows.length; i += 50) { // longer paths take disproportionately long
        pen.beginPath();
        for (let j = i; j < Math.min(arrows.length, i + 50); j++) {
          const [x1, y1, x2, y2] = visiblePart(arrows[j]);
          pen.moveTo(x1, y1);
          pen.lineTo(x2, y2);
        }
        pen.stroke();
      }
      pen.setLineDash([]);
      for (const a of arrows) {
        if (hasHead(a)) {
          if (count <= 3000) head(...ends(a));
        } else if (run.isLoss(run.to[a]) && !isFaded) {
          crosses.push(a);
        }
      }
    }
    pen.globalAlpha = 1;
    eachArrow(a => {
      if (run.inTrail.has(run.from[a]) || count <= 80 && (!isFaint(run.from[a]) || !isFaint(run.to[a]))) {
        pen.fillStyle = colour.series[run.look[run.name[run.from[a]]] % 6];
        nameArrow(a);
      }
    });
    pen.strokeStyle = pen.fillStyle = colour.bad;
    pen.lineWidth = 2;
    const size = count > 1000 ? 2 : 4;
    for (let i = 0; i < crosses.length; i += 25) {
      pen.beginPath();
      for (const a of crosses.slice(i, i + 25)) {
        const [, , x, y] = ends(a);
        pen.moveTo(x - size, y - size);
        pen.lineTo(x + size, y + size);
        pen.moveTo(x - size, y + size);
        pen.lineTo(x + size, y - size);
      }
      pen.stroke();
    }
    if (count <= 400) {
      crosses.forEach(a => label(run.names[run.name[run.to[a]]], ends(a)[2] + 7, ends(a)[3] + 4));
    }
    pen.lineWidth = 1;
  }

  /** A message that has no end of its own ends with its sending. */
  const hasHead = a => run.kind[run.to[a]] === run.DELIVER || run.goesElsewhere(run.to[a]);

  function head(x1, y1, x2, y2) {
    const length = Math.hypot(x2 - x1, y2 - y1) || 1;
    const dx = (x2 - x1) / length * 8, dy = (y2 - y1) / length * 8;
    pen.beginPath();
    pen.moveTo(x2, y2);
    pen.lineTo(x2 - dx + dy * 0.4, y2 - dy - dx * 0.4);
    pen.lineTo(x2 - dx - dy * 0.4, y2 - dy + dx * 0.4);
    pen.closePath();
    pen.fill();
  }

  function nameArrow(a) {
    const [x1, y1, x2, y2] = visiblePart(a);
    const text = run.names[run.name[run.from[a]]], x = x1 + (x2 - x1) * 0.35 + 4, y = y1 + (y2 - y1) * 0.35 + 4;
    if (Math.abs(y2 - y1) > 20 && x >= left && !isNamed(text, x, y)) label(text, x, y);
  }

  /** The visible events other than messages: observations, timers and actions of clients. Empty if it is too much to draw. */
  function visibleEvents() {
    const begin = first(run.kind.length, i => position(i) >= from);
    const visible = [];
    for (let i = begin; i < run.kind.length && position(i) <= to && visible.length <= 6000; i++) {
      if (run.isLocal(i) && rowOf[run.node[i]] >= 0) visible.push(i);
    }
    return visible.length > 6000 ? [] : visible;
  }

  /** Names what nodes report, the latest first, then crashes and the like. They need the room more than the types of messages. */
  function nameEvents(visible) {
    if (visible.length > 200 || row < 20) return;
    const kind = i => run.kinds[run.kind[i]];
    const named = visible.filter(i => kind(i) !== 'timer' && i !== selected && !isFaint(i)).reverse();
    pen.fillStyle = colour.ink;
    for (const i of [...named.filter(i => kind(i) === 'observation'), ...named.filter(i => kind(i) !== 'observation')]) {
      label(short(run, i), toX(position(i)) + 7, toY(run.node[i]) + 13);
    }
  }

  function drawEvents(visible) {
    for (const i of visible) {
      const x = toX(position(i)), y = toY(run.node[i]), kind = run.kinds[run.kind[i]];
      pen.globalAlpha = isFaint(i) ? 0.15 : 1;
      pen.fillStyle = kind === 'timer' ? colour.paper : colour.ink;
      pen.strokeStyle = colour.ink;
      const size = visible.length > 1000 ? 2 : kind === 'observation' ? 4.5 : 3;
      pen.beginPath();
      if (kind === 'timer') {
        for (let corner = 0; corner < 8; corner++) {
          pen[corner ? 'lineTo' : 'moveTo'](x + size * Math.cos(corner * Math.PI / 4), y + size * Math.sin(corner * Math.PI / 4));
        }
      } else {
        pen.moveTo(x, y - size);
        pen.lineTo(x + size, y);
        pen.lineTo(x, y + size);
        pen.lineTo(x - size, y);
      }
      pen.closePath();
      pen.fill();
      if (kind === 'timer') pen.stroke();
    }
    pen.globalAlpha = 1;
  }

  /** Too many messages for arrows: how many each node sends and receives, for each column of pixels. */
  function drawDensity() {
    const wide = Math.round(width - left), top = Math.floor(scroll / row);
    const rows = Math.min(shown.length - top, Math.ceil((height() - HEAD) / row) + 1);
    const counts = new Uint32Array(wide * rows), lost = new Uint8Array(wide * rows);
    const begin = first(run.kind.length, i => position(i) >= from), last = first(run.kind.length, i => position(i) > to);
    const scale = (wide - 1) / (to - from);
    const each = 2 ** Math.max(0, Math.ceil(Math.log2((last - begin) / 4e5))); // more would not change the picture
    const {kind, node, time, name} = run, [rowAt, hidden, start, isTime] = [rowOf, hiddenNames, from, !byOrder];
    for (let i = Math.ceil(begin / each) * each; i < last; i += each) { // the same events while the reader moves
      const place = rowAt[node[i]] - top;
      if (place >= 0 && place < rows && !(kind[i] === run.SEND && hidden[name[i]])) {
        counts[place * wide + ((isTime ? time[i] : i) - start) * scale | 0]++;
      }
    }
    for (let d = first(run.losses.length, i => run.losses[i] >= begin); d < run.losses.length && run.losses[d] < last; d++) {
      const i = run.losses[d], place = rowOf[run.node[i]] - top;
      if (place >= 0 && place < rows && !hiddenNames[run.name[run.link[i]]]) {
        const cell = place * wide + (position(i) - from) * scale | 0;
        counts[cell]++;
        lost[cell] = 1;
      }
    }
    let most = 1;
    for (let i = 0; i < counts.length; i++) if (counts[i] > most) most = counts[i];
    const image = Object.assign(document.createElement('canvas'), {width: wide, height: rows});
    const area = image.getContext('2d'), pixels = area.createImageData(wide, rows);
    const rgb = text => [1, 3, 5].map(i => parseInt(text.slice(i, i + 2), 16));
    const plain = rgb(colour.series[0]), bad = rgb(colour.bad);
    const scaleAlpha = 215 / Math.log1p(most);
    for (let i = 0; i < counts.length; i++) {
      if (counts[i]) {
        const tint = lost[i] ? bad : plain;
        pixels.data[4 * i] = tint[0];
        pixels.data[4 * i + 1] = tint[1];
        pixels.data[4 * i + 2] = tint[2];
        pixels.data[4 * i + 3] = 40 + Math.log1p(counts[i]) * scaleAlpha;
      }
    }
    area.putImageData(pixels, 0, 0);
    pen.imageSmoothingEnabled = false;
    pen.drawImage(image, left, HEAD + top * row - scroll, wide, rows * row);
    pen.strokeStyle = colour.paper;
    if (row > 8) for (let i = top + 1; i < top + rows; i++) line(pen, left, HEAD + i * row - scroll, width, HEAD + i * row - scroll);
  }

  function drawSelection() {
    if (selected < 0 || isHidden(selected)) return;
    const message = run.origin(selected);
    pen.strokeStyle = pen.fillStyle = colour.ink;
    pen.lineWidth = 3;
    if (run.kind[message] === run.SEND) {
      eachArrow(a => {
        if (run.from[a] === message) {
          line(pen, ...visiblePart(a));
          if (hasHead(a)) head(...ends(a));
        }
      });
    }
    pen.lineWidth = 1.5;
    const x = toX(position(selected)), y = toY(run.node[selected]);
    pen.beginPath();
    pen.rect(x - 7, y - 7, 14, 14);
    pen.stroke();
    pen.lineWidth = 1;
  }

  return {drawArrows, visibleEvents, nameEvents, drawEvents, drawDensity, drawSelection};
}
