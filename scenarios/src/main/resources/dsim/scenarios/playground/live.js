/** Lets the reader change the scenario of the report, and runs it again in a worker. */
(() => {
  const live = document.querySelector('.live'), diagram = diagrams[0], area = live.nextElementSibling, {player} = diagram;
  const data = name => live.querySelector(`script[data-${name}]`);
  const reproduction = page => [...page.querySelectorAll('h2')].find(title => title.textContent === 'Reproduce')?.nextElementSibling;
  const command = reproduction(document)?.textContent; // of the scenario as the page brings it
  const button = (parent, textContent, title, onclick) => make('button', parent, {type: 'button', textContent, title, onclick});

  let scenarios, worker, abort, name, outcome = '', at = -1, moment = -1, states = {}, described = '', queue = Promise.resolve();
  const steps = []; // each a scenario that was run: its name, text and seed

  // ---- what the reader sees

  const tools = make('div', live, {className: 'row'});
  const choice = make('select', tools, {title: 'Scenario', onchange: () => next(() => execute(choice.value, scenarios[choice.value], at + 1))});
  const seedLabel = make('label', tools, {textContent: 'Seed '});
  const seed = make('input', seedLabel, {name: 'seed', onchange: () => edit('seed', seed.value.trim())});
  button(tools, 'Next seed', 'runs the scenario with the next seed', () => next(() => change('seed', seedAfter(steps[at].seed))));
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
  const faults = make('div', editor, {className: 'row'});
  const addition = make('form', editor, {className: 'row', onsubmit: event => {
    event.preventDefault();
    edit('faults+', fault.value.trim()).then(isDone => isDone && (fault.value = ''));
  }});
  const fault = make('input', addition, {name: 'fault', placeholder: '{at: 5s, crash: p1}'});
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
    worker.postMessage({wasm: await unpack(data('simulator').textContent), files});
    await ready;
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
      choice.value = name;
    });
    queue = done.catch(error => say(String(error), true));
    return done;
  }

  // ---- runs

  /** Runs a text. If it is valid, it becomes the next step. */
  const run = yaml => next(() => execute(name, yaml, at + 1));

  async function execute(scenario, yaml, step) {
    const result = await call('run', scenario, yaml);
    if (result.error) {
      folded.open = true;
      say(result.error, true);
      return false;
    }
    const isOther = scenario !== name;
    name = scenario;
    if (steps[step]?.text !== yaml) steps.length = step;
    steps[step] = {name, text: yaml, seed: result.seed};
    at = step;
    text.value = yaml;
    seed.value = result.seed;
    const {top} = area.getBoundingClientRect(), isChange = outcome !== '';
    listFaults(result);
    show(result, isOther);
    if (isChange && (scrollY > 0 || !isOther)) scrollBy(0, area.getBoundingClientRect().top - top); // the report above the diagram has another height
    await remember();
    return true;
  }

  const go = step => next(() => steps[step] && execute(steps[step].name, steps[step].text, step));

  /** Such as 43 after 42, and su:1234568 after su:1234567. */
  const seedAfter = text => text.replace(/^0x.*|\d*$/i, number => BigInt.asUintN(64, BigInt(number) + 1n));

  const edit = (path, value) => next(() => change(path, value));

  /** Changes a value of the scenario, and runs it. */
  async function change(path, value) {
    const edited = await call('edit', name, steps[at].text, path, value);
    if (edited.error) say(edited.error, true);
    return !edited.error && execute(name, edited.text, at + 1);
  }

  function listFaults(result) {
    faults.replaceChildren(result.faults.length || result.isRandom ? 'Faults' : '');
    result.faults.forEach((each, i) => {
      const item = button(faults, '', 'remove this fault', () => edit('faults-', String(i)));
      make('code', item, {textContent: each});
      item.append(' ✕');
    });
    if (result.isRandom) button(faults, 'List random faults', 'so that each can be removed', () => edit('chaos', ''));
  }

  /** Replaces the report around the diagram. */
  function show(result, isOther) {
    const page = make('template', document.createElement('div'), {innerHTML: result.report}).content;
    if (command && steps[at].text === scenarios[name]) reproduction(page).textContent = command.replace(live.dataset.first, name);
    const place = page.querySelector('.spacetime'), nodes = [...page.childNodes], middle = nodes.indexOf(place);
    while (live.previousSibling) live.previousSibling.remove();
    for (let next = area.nextSibling; next;) {
      const after = next.nextSibling;
      if (next.tagName !== 'SCRIPT') next.remove();
      next = after;
    }
    live.before(...nodes.slice(0, middle));
    area.after(...nodes.slice(middle + 1));
    document.title = page.querySelector('h1')?.textContent || document.querySelector('h1').textContent;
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
    const verdict = outcome === result.outcome ? result.outcome : `${outcome} → ${result.outcome}`;
    say(verdict.toUpperCase() + '. ');
    if (!differences) return;
    const {changed, added, gone, first} = differences;
    const count = changed + added + gone;
    says.append(count === 0 ? 'No message differs from the run before.'
        : `${count} message${count === 1 ? ' differs' : 's differ'} from the run before: ${changed} changed, ${added} new, ${gone} gone. `);
    if (count) button(says, `First difference at ${(first / 1e9).toFixed(3)} s`, 'in the diagram', () => diagram.centre(first));
  }

  // ---- the player

  const seconds = nanos => (nanos / 1e9).toFixed(9).replace(/\.?0+$/, '') + 's';

  const toggleNode = (node, nanos) =>
      edit('faults+', `{at: ${seconds(Math.ceil((nanos + 1) / 1e5) * 1e5)}, ${node.outage === 'down' ? 'restart' : 'crash'}: ${node.name}}`);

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
      if (key === described) make('p', player.extras, {className: 'state', textContent: ['Its variables', ...lines].join('\n')});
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
    const packed = new Blob([name + '\n' + steps[at].text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
    state.set('scenario', btoa(String.fromCharCode(...bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, ''));
    history.replaceState(null, '', '#' + state);
  }

  /** The name and text of the scenario in the address, if there is one. */
  async function recall() {
    const packed = new URLSearchParams(location.hash.slice(1)).get('scenario');
    if (!packed) return null;
    const bytes = Uint8Array.from(atob(packed.replace(/-/g, '+').replace(/_/g, '/')), c => c.charCodeAt(0));
    const unpacked = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))).text();
    const end = unpacked.indexOf('\n');
    return [unpacked.slice(0, end), unpacked.slice(end + 1)];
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
    scenarios = JSON.parse(new TextDecoder().decode(await unpack(data('scenarios').textContent)));
    Object.keys(scenarios).forEach(each => make('option', choice, {textContent: each, value: each}));
    choice.hidden = choice.length === 1;
    let first = [live.dataset.first, scenarios[live.dataset.first]];
    try {
      first = await recall() || first;
    } catch {
      say('The scenario in the address of this page is damaged.', true);
    }
    name = first[0];
    if (!await run(first[1])) {
      name = live.dataset.first;
      await run(scenarios[name]);
    }
    await next(() => enableControls(true));
  }

  open().catch(error => {
    say(`This browser cannot run the simulator (${error}). Chromium 119, Firefox 120 and Safari 18.2 can.`, true);
  });
})();
