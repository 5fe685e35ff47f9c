/** Lets the reader change the scenario of the report, and runs it again in a worker. */
(() => {
  const live = document.querySelector('.live'), diagram = diagrams[0], area = live.nextElementSibling, {player} = diagram;
  const data = name => live.querySelector(`script[data-${name}]`);
  const reproduction = page => [...page.querySelectorAll('h2')].find(title => title.textContent === 'Reproduce')?.nextElementSibling;
  const command = reproduction(document)?.textContent; // of the scenario as the page brings it
  const button = (parent, textContent, title, onclick) => make('button', parent, {type: 'button', textContent, title, onclick});

  let scenarios, menu, worker, abort, name, outcome = '', at = -1, moment = -1, states = {}, described = '', queue = Promise.resolve();
  let written; // the report that dsim has written; it may explain more than the simulator in the page can
  let wanted; // the scenario that the reader has chosen last, until it has run
  const steps = []; // each a scenario that was run: its name and base text, the reader's settings, and the resulting text and seed

  // ---- what the reader sees

  const tools = make('div', live, {className: 'row'});
  const choice = make('select', tools, {title: 'Scenario', onchange: () => choose(choice.value)});
  // After a choice with the pointer, the arrow keys should step. Whoever chooses with keys needs the focus.
  choice.onpointerdown = () => choice.addEventListener('change', () => choice.blur(), {once: true});
  const seedLabel = make('label', tools, {textContent: 'Seed '});
  const seed = make('input', seedLabel, {name: 'seed', onchange: () => set({seed: seed.value.trim()})});
  button(tools, 'Next seed', 'runs the scenario with the next seed', () => next(() => change({seed: seedAfter(steps[at].seed)})));
  const loss = make('input', make('label', tools, {textContent: 'Loss '}),
      {name: 'loss', onchange: () => set({'network.loss': (loss.value.trim() || '0').replace(/^([\d.]+) *%?$/, '$1%')})});
  const sizes = make('label', tools, {textContent: 'Nodes '});
  const count = make('input', sizes, {name: 'count', type: 'number', min: 1, onchange: () => set({[`nodes.${group.value}.count`]: count.value})});
  const group = make('select', sizes, {name: 'group', title: 'Group of nodes', onchange: () => count.value = group.selectedOptions[0].dataset.size});
  const undo = button(tools, 'Undo', 'the run before this change', () => go(at - 1));
  const redo = button(tools, 'Redo', 'the run after this change', () => go(at + 1));
  button(tools, 'Save scenario', 'a file that dsim run accepts', save);
  button(tools, 'Copy link', 'leads to this run and this moment', copyLink);
  const stop = button(tools, 'Stop', 'ends this run', () => {
    queue = queue.then(boot);
    abort();
  });
  const says = make('div', live, {className: 'says'});
  says.setAttribute('aria-live', 'polite');
  const editor = make('div', area, {className: 'live'});
  area.querySelector('.player').after(editor);
  const whatIf = make('div', editor, {className: 'what-if', hidden: true});
  const comparison = make('div', whatIf), changedCommand = make('code', whatIf);
  const faults = make('div', editor, {className: 'row'});
  const addition = make('form', editor, {className: 'row', onsubmit: event => {
    event.preventDefault();
    edit('faults+', fault.value.trim()).then(isDone => isDone && (fault.value = ''));
  }});
  const fault = make('input', addition, {name: 'fault'});
  fault.setAttribute('aria-label', 'A new fault');
  make('button', addition, {textContent: 'Add fault'});
  const folded = make('details', editor);
  make('summary', folded, {textContent: 'Text of the scenario'});
  const text = make('textarea', folded, {spellcheck: false, onkeydown: event => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) run(text.value);
  }});
  text.setAttribute('aria-label', 'Text of the scenario');
  button(folded, 'Run', 'Ctrl+Enter', () => run(text.value));
  stop.hidden = true;
  const beside = make('div', area, {className: 'beside'});
  beside.append(area.querySelector('.detail'));
  const table = make('div', beside, {className: 'states'});

  function say(sentence, isProblem = false) {
    says.replaceChildren();
    make(isProblem ? 'pre' : 'span', says, {textContent: sentence});
  }

  function enableControls(areEnabled) {
    document.querySelectorAll('.live :is(button, input, select, textarea)').forEach(each => each.disabled = !areEnabled && each !== stop);
  }

  // ---- the worker

  async function boot() {
    worker?.terminate();
    const code = await unpack(data('worker').textContent);
    worker = new Worker(URL.createObjectURL(new Blob([code], {type: 'text/javascript'})));
    const files = [...live.querySelectorAll('script[data-file]')].map(each => [each.dataset.file, atob(each.textContent)]);
    const ready = new Promise((resolve, reject) => {
      worker.onmessage = ({data: answer}) => answer.isReady ? resolve() : reject(answer.failure);
      worker.onerror = event => reject(event.message);
    });
    worker.postMessage({wasm: await unpackAscii85(data('simulator').textContent), files});
    await ready;
  }

  /** Unpacks a gzip file in the Ascii85 of the Java class with that name. */
  async function unpackAscii85(text) {
    const size = Math.floor(text.length * 4 / 5);
    const digits = text.replaceAll('~', '<') + 'uuuu';
    const words = new DataView(new ArrayBuffer(size + 4));
    for (let start = 0; start < text.length; start += 5) {
      let value = 0;
      for (let i = start; i < start + 5; i++) value = value * 85 + digits.charCodeAt(i) - 33;
      words.setUint32(start / 5 * 4, value);
    }
    const packed = new Blob([words.buffer.slice(0, size)]);
    return new Uint8Array(await new Response(packed.stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
  }

  /** Calls a function of the simulator. */
  function call(name, ...values) {
    return new Promise(resolve => {
      const begun = performance.now();
      abort = () => resolve({error: 'Stopped.'});
      worker.onmessage = ({data: answer}) => {
        if (answer.progress === undefined) {
          resolve(answer.result || {error: `The simulator failed: ${answer.failure}`});
        } else if (performance.now() - begun > 300) {
          stop.hidden = false;
          say(`Running: ${Math.min(99, Math.floor(100 * answer.progress))} %`);
        }
      };
      worker.postMessage({call: name, values});
    });
  }

  /** Does something after all that was asked for before. */
  function next(work) {
    const done = queue.then(work).finally(() => {
      stop.hidden = true;
      undo.disabled = at <= 0;
      redo.disabled = at >= steps.length - 1;
      choice.value = wanted ?? name;
    });
    queue = done.catch(error => say(String(error), true));
    return done;
  }

  // ---- runs

  /** Opens a scenario of the menu. Of several choices during a run, the last one wins. */
  function choose(scenario) {
    wanted = scenario;
    next(async () => {
      if (wanted !== scenario) return;
      await execute({name: scenario, base: scenarios[scenario]});
      if (wanted === scenario) wanted = undefined;
    });
  }

  /** Runs a text. If it is valid, it becomes the next step. */
  const run = yaml => next(() => execute({name, base: yaml}));

  /** The player's buttons keep this place on the screen, although a changed run has a report of another height. */
  const bottomOfButtons = () => area.querySelector('.player .controls').getBoundingClientRect().bottom;

  /** Runs the text of a scenario with settings, which mean the same as --set. */
  async function execute({name: scenario, base, settings = {}}, step) {
    const isShipped = base === scenarios[scenario] && Object.keys(menu).length > 0;
    const lines = Object.entries(settings).map(setting => setting.join('=')).join('\n');
    const result = await call('run', scenario, base, lines, isShipped ? scenario : '');
    if (result.error) {
      folded.open = true;
      say(result.error, true);
      if (steps[at]) fillControls(steps[at]);
      return false;
    }
    const isOther = scenario !== name || String(result.groups) !== String(steps[at]?.groups);
    if (scenario !== name) group.replaceChildren();
    name = scenario;
    at = step ?? (steps.length = at + 1);
    steps[at] = {name, base, settings, text: result.text, seed: result.seed, loss: result.loss, groups: result.groups};
    text.value = result.text;
    fillControls(steps[at]);
    const bottom = bottomOfButtons(), isChange = outcome !== '';
    whatIf.hidden = !result.comparison;
    fillTables(comparison, result.comparison && [result.comparison]);
    changedCommand.textContent = result.command + (isShipped ? '' : '  # after Save scenario');
    listFaults(result);
    show(result, isOther);
    if (isChange && (scrollY > 0 || !isOther)) scrollBy(0, bottomOfButtons() - bottom);
    await remember();
    return true;
  }

  /** Until the reader chooses a group, the number of nodes belongs to the largest group. */
  function fillControls(step) {
    const [chosen, size] = step.groups.find(([each]) => each === group.value) ?? step.groups.reduce((a, b) => a[1] > b[1] ? a : b);
    group.replaceChildren();
    step.groups.forEach(([value, members]) => make('option', group, {value, textContent: `× ${value}`}).dataset.size = members);
    group.hidden = step.groups.length === 1;
    [seed.value, loss.value, group.value, count.value] = [step.seed, step.loss, chosen, size];
  }

  const go = step => next(() => steps[step] && execute(steps[step], step));

  /** Such as 43 after 42, and su:1234568 after su:1234567. */
  const seedAfter = text => text.replace(/^0x.*|\d*$/i, number => BigInt.asUintN(64, BigInt(number) + 1n));

  /** A field that returns to its first value is no change any more. */
  function change(values) {
    const original = steps.find(step => step.base === steps[at].base && !Object.keys(step.settings).length);
    const before = new Map(original && [['network.loss', original.loss], ...original.groups.map(([each, size]) => [`nodes.${each}.count`, String(size)])]);
    const settings = Object.entries({...steps[at].settings, ...values}).filter(([path, value]) => before.get(path) !== value);
    return execute({...steps[at], settings: Object.fromEntries(settings)});
  }

  /** Applies the value of a field, unless it is empty or another scenario has been loaded. Afterwards, the arrow keys step again. */
  function set(settings) {
    const meant = name;
    document.activeElement.blur();
    next(() => name === meant && Object.values(settings).every(Boolean) ? change(settings) : fillControls(steps[at]));
  }

  /** Changes the faults of the scenario, and runs it. */
  const edit = (how, value) => next(async () => {
    const edited = await call('edit', name, steps[at].text, steps[at].base, how, value);
    if (edited.error) say(edited.error, true);
    return !edited.error && change(edited.settings);
  });

  function listFaults(result) {
    fault.placeholder = result.exampleFault;
    faults.replaceChildren(result.faults.length || result.isRandom ? 'Faults' : '');
    result.faults.forEach((each, i) => {
      const item = button(faults, '', 'remove this fault', () => edit('faults-', String(i)));
      make('code', item, {textContent: each});
      item.append(' ✕');
    });
    if (result.isRandom) button(faults, 'List random faults', 'so that each can be removed', () => edit('chaos', ''));
  }

  /** The nodes of the report that stand before and after the diagram. */
  function shownReport() {
    const nodes = [...live.parentNode.childNodes].filter(node => node.tagName !== 'SCRIPT');
    return [nodes.slice(0, nodes.indexOf(live)), nodes.slice(nodes.indexOf(area) + 1)];
  }

  /** The same two parts of the report of a run. Without a change, that is the written report. */
  function reportOf(result) {
    const isUnchanged = steps[at].text === scenarios[name];
    if (isUnchanged && name === live.dataset.first) return written;
    const page = make('template', document.createElement('div'), {innerHTML: result.report}).content;
    if (command && isUnchanged) reproduction(page).textContent = command.replace(live.dataset.first, name);
    const nodes = [...page.childNodes], middle = nodes.indexOf(page.querySelector('.spacetime'));
    return [nodes.slice(0, middle), nodes.slice(middle + 1)];
  }

  /** Replaces the report around the diagram. */
  function show(result, isOther) {
    written ??= shownReport();
    const [before, after] = reportOf(result);
    shownReport().flat().forEach(node => node.remove());
    live.before(...before);
    area.after(...after);
    document.title = document.querySelector('h1').textContent;
    const differences = !outcome ? diagram.show(result.diagram)
        : isOther ? diagram.show(result.diagram, false) : diagram.change(result.diagram);
    described = '';
    states = {};
    if (!outcome) {
      say('Click a node to crash or restart it, or a message to lose it: the run goes on from there. Shift-click only shows a node.');
    } else {
      tell(result, differences);
    }
    outcome = result.outcome;
    if (result.warnings) make('pre', says, {textContent: result.warnings});
  }

  function tell(result, differences) {
    say(outcome === result.outcome ? '' : `The verdict was ${outcome} before this change. `);
    if (!differences) return;
    const {changed, added, gone, first} = differences;
    const all = changed + added + gone;
    says.append(all === 0 ? 'No message differs from the run before.'
        : `${all} message${all === 1 ? ' differs' : 's differ'} from the run before: ${changed} changed, ${added} new, ${gone} gone. `);
    if (all) button(says, `First difference at ${(first / 1e9).toFixed(3)} s`, 'in the diagram', () => diagram.centre(first));
  }

  // ---- the player

  const seconds = nanos => (nanos / 1e9).toFixed(9).replace(/\.?0+$/, '') + 's';

  /** A paused player moves on to the new fault, so that the click has a visible effect. */
  async function toggleNode(node, nanos) {
    const instant = Math.ceil((nanos + 1) / 1e5) * 1e5;
    const isDone = await edit('faults+', `{at: ${seconds(instant)}, ${node.outage === 'down' ? 'restart' : 'crash'}: ${node.name}}`);
    if (isDone && !player.drawn().isPlaying) player.seek(instant);
  }

  player.hint = 'Shift-click a node to see its state';
  player.onnode = (node, nanos) => steps.length && toggleNode(node, nanos);
  player.onmessage = (sent, message) => steps.length && message.includes('#') && edit('faults+', `{lose: ${message}}`);

  /** Offers to crash the selected node, and shows the fields of its actor while the run stands still. */
  player.ondraw = (node, isPlaying) => {
    const events = node && !isPlaying ? diagram.size(player.drawn().nanos) : 0;
    const key = node && steps.length ? `${node.name} ${node.outage} ${events}` : 'none';
    if (key === described) return;
    described = key;
    player.extras.replaceChildren();
    if (key === 'none') return;
    button(player.extras, `${node.outage === 'down' ? 'Restart' : 'Crash'} it now`, 'the run goes on from here',
        () => toggleNode(node, player.drawn().nanos));
    if (events) next(async () => {
      const fields = key === described && (await call('state', name, steps[at].text, events - 1)).states?.[node.name];
      const lines = Object.entries(fields || {}).map(([field, value]) => `${inWords(field)}: ${outline(value)}`);
      if (key === described && lines.length) make('p', player.extras, {className: 'state', textContent: ['Its variables', ...lines].join('\n')});
    });
  };

  // ---- the selected event

  diagram.onselect = (event, message, detail) => {
    moment = event;
    if (event < 0 || !steps.length) {
      table.replaceChildren();
      return;
    }
    const actions = make('div', detail, {className: 'edit'});
    if (message && !steps[at].text.includes(`{lose: ${message}}`)) {
      button(actions, 'Lose this message', 'runs the scenario without it', () => edit('faults+', `{lose: ${message}}`));
      button(actions, 'Delay it by 100 ms', 'runs the scenario with it later',
          () => edit('faults+', `{delay: {message: ${message}, by: 100ms}}`));
    }
    const node = diagram.node(event), crash = diagram.crashTime(event);
    if (crash >= 0) {
      button(actions, `Crash ${node} now`, 'runs the scenario with a crash right after this event',
          () => edit('faults+', `{at: ${seconds(crash)}, crash: ${node}}`));
    }
    showStates(event);
  };

  /** Shows the states of the nodes after an event, unless another one is selected by then. */
  const showStates = event => next(async () => {
    if (event !== moment) return;
    const result = await call('state', name, steps[at].text, event);
    if (result.states && event === moment) listStates(result.states);
  });

  function listStates(now) {
    const rows = make('table', make('template', document.createElement('div')).content);
    const nodes = Object.entries(now).sort(([one], [other]) => one.localeCompare(other, 'en', {numeric: true}));
    for (const [node, fields] of nodes) {
      const row = make('tr', rows);
      make('th', row, {textContent: node, scope: 'row'});
      const cell = make('td', row), known = states[node];
      const entries = Object.entries(fields);
      if (!entries.length) cell.textContent = 'down';
      entries.forEach(([field, value], i) => {
        make('span', cell, {textContent: `${i ? '; ' : ''}${inWords(field)}: `});
        make(known && known[field] !== value ? 'mark' : 'b', cell, {textContent: readable(value)}).style.fontWeight = 400;
      });
    }
    make('caption', rows, {textContent: 'The nodes after this event'});
    states = now;
    table.replaceChildren(rows);
  }

  // ---- what leaves the page

  function save() {
    const link = make('a', live, {href: URL.createObjectURL(new Blob([steps[at].text], {type: 'text/yaml'})), download: name + '.yaml'});
    link.click();
    link.remove();
  }

  /** Keeps the scenario in the address of the page, if it was changed. */
  async function remember() {
    const state = new URLSearchParams(location.hash.slice(1));
    if (at === 0 && steps[0].text === scenarios[steps[0].name] && !state.has('scenario')) return;
    const packed = new Blob([`${name}\t${JSON.stringify(steps[at].settings)}\n${steps[at].base}`]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
    state.set('scenario', btoa(String.fromCharCode(...bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, ''));
    history.replaceState(null, '', '#' + state);
  }

  /** The name, the settings and the text of the scenario in the address, if there is one. */
  async function recall() {
    const packed = new URLSearchParams(location.hash.slice(1)).get('scenario');
    if (!packed) return null;
    const bytes = Uint8Array.from(atob(packed.replace(/-/g, '+').replace(/_/g, '/')), c => c.charCodeAt(0));
    const unpacked = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))).text();
    const end = unpacked.indexOf('\n');
    const [scenario, settings = '{}'] = unpacked.slice(0, end).split('\t');
    return {name: scenario, base: unpacked.slice(end + 1), settings: JSON.parse(settings)};
  }

  async function copyLink() {
    try {
      await navigator.clipboard.writeText(location.href);
      say('The link is in the clipboard. It leads to this run and this moment, in this file.');
    } catch {
      prompt('This address leads to this run and this moment:', location.href);
    }
  }

  async function open() {
    enableControls(false);
    say('Loading the simulator…');
    await boot();
    const read = async part => JSON.parse(new TextDecoder().decode(await unpack(data(part).textContent)));
    [scenarios, menu] = [await read('scenarios'), await read('menu')];
    for (const [label, names] of Object.entries(menu)) {
      const family = make('optgroup', choice, {label});
      names.forEach(each => make('option', family, {textContent: each, value: each}));
    }
    choice.hidden = choice.length <= 1;
    let first = {name: live.dataset.first, base: scenarios[live.dataset.first]};
    try {
      first = await recall() || first;
    } catch {
      say('The scenario in the address of this page is damaged.', true);
    }
    name = first.name;
    if (!await next(() => execute(first))) {
      name = live.dataset.first;
      await run(scenarios[name]);
    }
    await next(() => enableControls(true));
  }

  open().catch(error => {
    say(`This browser cannot run the simulator (${error}). Chromium 119, Firefox 120 and Safari 18.2 can.`, true);
  });
})();
