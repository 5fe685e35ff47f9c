// The elements around the drawing.

const make = (tag, parent, properties = {}) => {
  const element = Object.assign(document.createElement(tag), properties);
  parent.append(element);
  return element;
};

/** Describes the failed checks and the selected event. */
function describe({run, selected}, go, detail) {
  detail.replaceChildren();
  for (const mark of run.marks.filter(mark => mark.isFailure)) {
    const line = make('p', detail);
    make('button', line, {type: 'button', textContent: mark.label, onclick: () => go.open(mark)});
    line.append(` at ${seconds(mark.at)}: ${mark.text}`);
  }
  if (selected < 0) {
    make('p', detail, {textContent: 'Click a message or a mark, or press j, to read what it is, why it happened and what followed. '
        + 'Press ? for all keys.', className: 'hint'});
    return;
  }
  const sent = run.origin(selected);
  const text = make('p', detail);
  make('b', text, {textContent: sentence(run, selected)});
  text.append(` at ${seconds(run.time[selected], 9)}`);
  if (sent !== selected) text.append(`, ${seconds(run.time[selected] - run.time[sent], 9)} after it was sent`);
  const isMessage = run.kind[sent] === run.SEND;
  if (isMessage ? hasFields(run, sent) : hasOutline(run, sent) && !run.sentences.has(sent)) {
    const table = make('table', detail, {className: 'fields'});
    for (const cells of fieldRows(content(run, sent)).slice(1)) {
      const row = make('tr', table);
      cells.forEach((textContent, column) => make(column ? 'td' : 'th', row, {textContent}));
    }
  } else if (isMessage && content(run, sent)) make('p', detail, {textContent: inPlainWords(run, sent)});
  const links = (title, events) => {
    if (!events.length) return;
    make('span', detail, {textContent: title});
    const items = make('ul', detail);
    for (const event of events.slice(0, 12)) {
      make('button', make('li', items), {type: 'button', textContent: `${sentence(run, event)}, at ${seconds(run.time[event], 9)}`,
        onclick: () => go.select(event)});
    }
    if (events.length > 12) make('li', items, {textContent: `and ${events.length - 12} more`});
  };
  const because = cause(run, selected);
  links('because', because < 0 ? [] : [because]);
  links('then', effects(run, selected));
}

/** Lists the types of messages, and the hidden nodes. */
function fillLegend({run, hiddenNames, hiddenNodes}, go, legend, palette) {
  legend.replaceChildren();
  run.looks.slice(0, 30).forEach(name => {
    const item = make('button', legend, {type: 'button', title: 'hide or show', onclick: () => {
      hiddenNames[name] ^= 1;
      go.arrange();
    }});
    item.setAttribute('aria-pressed', String(!hiddenNames[name]));
    item.innerHTML = `<svg width="34" height="10"><path d="M0 5H34" stroke="${palette.series[run.look[name] % 6]}" stroke-width="2.5"
      stroke-dasharray="${run.dash[name].join(' ') || 'none'}"/></svg>`;
    item.append(`${run.names[name]} ${run.counts[name].toLocaleString('en')}`);
  });
  run.shownNames.forEach((name, node) => {
    if (hiddenNodes[node]) {
      make('button', legend, {type: 'button', textContent: name, title: 'show', onclick: () => {
        hiddenNodes[node] = 0;
        go.arrange();
      }}).setAttribute('aria-pressed', 'false');
    }
  });
}
