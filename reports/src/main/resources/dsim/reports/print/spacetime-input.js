const KEYS = [
  [['space'], 'play and pause'],
  [['←', '→'], 'the previous and the next step; after a click into the diagram, earlier and later'],
  [[',', '.'], 'the previous and the next chapter'],
  [['f'], 'full screen, in which Page Up and Page Down step too'],
  [['-', '+', 'r'], 'play slower, faster, and from the beginning'],
  [['wheel', 'w', 's'], 'zoom in and out'],
  [['drag', 'a', 'd'], 'earlier and later'],
  [['↑', '↓'], 'other nodes, if they do not all fit'],
  [['0'], 'the whole run'],
  [['j', 'k'], 'next and previous event, or match of the search'],
  [['!'], 'next failed check'],
  [['/'], 'search for words, nodes and messages, such as crash, lost, p3 or Election#2, or for type:Election from:p3 to:p1 node:p3 drop:yes drop:no drop:loss'],
  [['click'], 'what it is, why it happened, and what followed'],
  [['c'], 'show only what can have led to the selected event, and what it can have led to'],
  [['h', 'n', 'u'], 'hide the type or the node of the selected event; show all again'],
  [['o'], 'one step for each event, or real time'],
  [['Esc'], 'end selection and search'],
  [['?'], 'these keys']];

/** Adds the dialog that lists the keys. */
function keysDialog(root) {
  const keys = make('dialog', root);
  const list = make('dl', keys);
  for (const [names, effect] of KEYS) {
    const term = make('dt', list);
    names.forEach(name => make('kbd', term, {textContent: name}).after(' '));
    make('dd', list, {textContent: effect});
  }
  make('button', make('form', keys, {method: 'dialog'}), {textContent: 'Close'});
  return keys;
}

function listenToKeys(view, go, redraw, {root, canvas, search, keys}) {
  const {select, move, zoom, fit, scrollBy, nextFailure, step, switchAxis, find, arrange} = go;
  const commands = {
    w: () => zoom(0.7), s: () => zoom(1 / 0.7),
    a: () => move((view.from - view.to) / 5), d: () => move((view.to - view.from) / 5),
    ArrowLeft: () => move((view.from - view.to) / 5), ArrowRight: () => move((view.to - view.from) / 5),
    ArrowUp: () => scrollBy(-3 * view.row), ArrowDown: () => scrollBy(3 * view.row),
    0: fit, j: () => step(1), k: () => step(-1), '!': nextFailure, '/': () => search.focus(), o: switchAxis,
    c: () => {
      view.cone = view.cone || view.selected < 0 ? null : influence(view.run, view.selected);
      redraw();
    },
    h: () => hide(view.hiddenNames, event => view.run.kind[event] === view.run.SEND ? view.run.name[event] : -1),
    n: () => hide(view.hiddenNodes, event => view.run.node[event]),
    u: () => {
      view.hiddenNames.fill(0);
      view.hiddenNodes.fill(0);
      arrange();
    },
    Escape: () => {
      search.value = '';
      view.cone = null;
      find(search.value);
      select(-1);
    },
    '?': () => keys.showModal(),
  };

  function hide(hidden, of) {
    if (view.selected >= 0) {
      const index = of(hidden === view.hiddenNames ? view.run.origin(view.selected) : view.selected);
      if (index >= 0) hidden[index] = 1;
      select(-1);
      arrange();
    }
  }

  function onKey(event) {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || keys.open || !view.run) return;
    if (event.target === search) {
      if (event.key === 'Enter' || event.key === 'Escape') {
        canvas.focus();
        if (event.key === 'Escape') {
          commands.Escape();
        } else {
          find(search.value);
          select(-1);
          step(1);
        }
      }
      return;
    }
    if (event.target.matches('input, textarea, select')) return;
    const isHere = root.contains(event.target) || event.target === document.body && root === document.querySelector('.spacetime');
    const isScroll = event.key === 'ArrowUp' || event.key === 'ArrowDown';
    if (isHere && Object.hasOwn(commands, event.key) && !(isScroll && event.target !== canvas)) {
      event.preventDefault();
      commands[event.key]();
    }
  }

  document.addEventListener('keydown', onKey);
  search.addEventListener('input', () => {
    clearTimeout(search.timer);
    search.timer = setTimeout(() => find(search.value), view.run.kind.length > 1e5 ? 400 : 50);
  });
}

function listenToPointer(view, go, canvas) {
  const {select, moveTo, move, zoom, scrollBy} = go;
  let lastScroll = 0, dragged = null;
  canvas.addEventListener('wheel', event => {
    if (performance.now() - lastScroll < 400) return; // the reader is scrolling the page
    event.preventDefault();
    const turn = event.deltaY * (event.deltaMode ? 30 : 1);
    if (event.shiftKey) {
      scrollBy(turn || event.deltaX);
    } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      move(event.deltaX * (view.to - view.from) / (view.width - view.left));
    } else {
      zoom(Math.exp(turn / 500), view.from + Math.max(0, event.offsetX - view.left) / (view.width - view.left) * (view.to - view.from));
    }
  }, {passive: false});
  addEventListener('scroll', () => lastScroll = performance.now(), {passive: true});
  canvas.addEventListener('pointerdown', event => {
    canvas.setPointerCapture(event.pointerId);
    dragged = {x: event.offsetX, y: event.offsetY, isStrip: event.offsetY < 28, isMoved: false};
    if (dragged.isStrip) moveTo(event.offsetX);
  });
  canvas.addEventListener('pointermove', event => {
    if (!dragged) return;
    const dx = event.offsetX - dragged.x, dy = event.offsetY - dragged.y;
    if (dragged.isMoved || Math.hypot(dx, dy) > 4) {
      dragged = {...dragged, x: event.offsetX, y: event.offsetY, isMoved: true};
      if (dragged.isStrip) {
        moveTo(event.offsetX);
      } else {
        move(-dx / (view.width - view.left) * (view.to - view.from));
        scrollBy(-dy);
      }
    }
  });
  canvas.addEventListener('pointercancel', () => dragged = null); // a finger scrolls the page
  canvas.addEventListener('pointerup', event => {
    if (dragged && !dragged.isMoved && !dragged.isStrip) select(view.eventAt(event.offsetX, event.offsetY), false);
    dragged = null;
  });
}
