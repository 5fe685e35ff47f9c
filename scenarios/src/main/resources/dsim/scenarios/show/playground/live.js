/** Lets the reader change the scenario of the report, and runs it again in a worker. */
(() => {
  const live = document.querySelector('.live'), diagram = diagrams[0], area = live.nextElementSibling, {player} = diagram;
  const data = name => live.querySelector(`script[data-${name}]`);
  const reproduction = page => [...page.querySelectorAll('h2')].find(title => title.textContent === 'Reproduce')?.nextElementSibling;
  const command = reproduction(document)?.textContent; // of the scenario as the page brings it
  const button = (parent, textContent, title, onclick) => make('button', parent, {type: 'button', textContent, title, onclick});

  let scenarios, menu, booted, abort, waiting = 0, name, outcome = '', at = -1, moment = -1, states = {}, described = '', queue = Promise.resolve();
  let written; // the report that dsim has written; it may explain more than the simulator in the page can
  let wanted; // the scenario that the reader has chosen last, until it has run
  const steps = []; // each a scenario that was run: its name and base text, the reader's settings, and the resulting text and seed
  const drafts = storedMap('texts'), fieldDrafts = storedMap('fields'); // the texts are stored by their scenarios
  const laterKeys = storedMap('settings after drafts'); // for each draft, the keys of the values that the reader has set in fields since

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
  const work = storedWork(tools, scenario => scenarios[scenario], state => next(() => execute(state)));
  button(tools, 'Save scenario', 'a file that dsim run accepts', save);
  button(tools, 'Copy link', 'leads to this run and this moment', copyLink);
  const running = make('span', document.createElement('div'), {className: 'running', ariaLive: 'off'}), progress = make('span', running);
  button(running, 'Stop', 'ends this run', stop);
  const exercise = labFields(live, fieldDrafts, applyExercise);
  const says = make('div', live, {className: 'says'});
  says.setAttribute('aria-live', 'polite');
  const editor = make('div', area, {className: 'live'});
  area.querySelector('.player').after(editor);
  const whatIf = make('div', editor, {className: 'what-if', hidden: true});
  const comparison = make('div', whatIf), changedCommand = make('code', whatIf);
  const faults = make('div', editor, {className: 'row'});
  const addition = make('form', editor, {className: 'row', onsubmit: event => {
    event.preventDefault();
    const typed = fault.value;
    next(async () => await changeFaults('faults+', typed.trim(), complainAboutFault) && fault.value === typed && keepFault(fault.value = ''));
  }});
  const keepFault = typed => fieldDrafts.keep('fault', typed || undefined);
  const fault = make('input', addition, {name: 'fault', value: fieldDrafts.get('fault') ?? '', oninput: () => keepFault(fault.value)});
  fault.setAttribute('aria-label', 'A new fault');
  make('button', addition, {textContent: 'Add fault'});
  const folded = make('details', editor);
  make('summary', folded, {textContent: 'Text of the scenario'});
  const text = make('textarea', folded, {spellcheck: false, oninput: () => keepDraft(text.value), onkeydown: event => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) run(text.value);
  }});
  text.setAttribute('aria-label', 'Text of the scenario');
  const belowText = make('div', folded, {className: 'row'});
  button(belowText, 'Run', 'Ctrl+Enter', () => run(text.value));
  const aboutDrafts = make('div', editor, {className: 'row drafts'});
  const problem = make('pre', document.createElement('div'), {className: 'problem', role: 'alert'});
  [tools, text].forEach(fields => fields.addEventListener('focusout', () => waiting || fillControls()));
  const beside = make('div', area, {className: 'beside'});
  beside.append(area.querySelector('.detail'));
  const table = make('div', beside, {className: 'states'});

  function say(sentence, isProblem = false) {
    says.replaceChildren();
    make(isProblem ? 'pre' : 'span', says, {textContent: sentence});
  }

  /** Shows an error above the player. */
  function complain({error}) {
    say(error, true);
    says.scrollIntoView({block: 'nearest'});
  }

  function complainBelow(element, error) {
    problem.textContent = error;
    element.after(problem);
    problem.scrollIntoView({block: 'nearest'});
  }

  const complainAboutFault = ({error}) => complainBelow(addition, error);

  /** Shows what is wrong with a text that was run, and puts the cursor there, unless the reader has typed on. */
  function complainAboutText({error, line, column}, yaml) {
    folded.open = true;
    if (line && text.value === yaml) {
      const lines = yaml.split('\n').slice(0, line);
      const position = [...lines.slice(0, -1), beginning(lines.at(-1), column - 1)].join('\n').length;
      text.focus();
      text.setSelectionRange(position, position);
      text.scrollTop = (line - 0.5) * parseFloat(getComputedStyle(text).lineHeight) - text.clientHeight / 2;
    }
    complainBelow(belowText, error);
  }

  function enableControls(areEnabled) {
    document.querySelectorAll('.live :is(button, input, select, textarea)').forEach(each => each.disabled = !areEnabled);
  }

  // ---- drafts

  /** Keeps a text as the draft of the present scenario. The text of the present run is no draft. */
  function keepDraft(yaml) {
    const isDraft = yaml !== steps[at].text;
    const mentions = (whole, key) => String(whole.split('\n').filter(line => line.includes(key.replace(/^--|.*\./, '') + ':')));
    const untouched = laterKeys.get(name)?.filter(key => mentions(yaml, key) === mentions(drafts.get(name) ?? '', key));
    laterKeys.keep(name, isDraft ? untouched : undefined);
    drafts.keep(name, isDraft ? yaml : undefined);
    listDrafts();
  }

  /** The values of the fields that the reader has set while a draft was open. They replace the draft's values, which are older. */
  function settingsAfterDraft(yaml) {
    const step = steps[at], values = {...step.settings, seed: step.seed, 'network.loss': step.loss};
    for (const [each, size] of step.groups) {
      values[`nodes.${each}.count`] = yaml.split(/[\s{,]/).includes(each + ':') && String(size);
    }
    return Object.fromEntries((laterKeys.get(name) ?? []).filter(key => values[key]).map(key => [key, values[key]]));
  }

  function listDrafts() {
    aboutDrafts.replaceChildren();
    if (drafts.has(name)) {
      aboutDrafts.append('The text is your draft, which has not run yet.');
      button(aboutDrafts, 'Discard the draft', 'shows the text of the present run again', () => keepDraft(text.value = steps[at].text));
    }
    for (const other of [...drafts.keys()].filter(each => each !== name)) {
      button(aboutDrafts, `Back to your draft of ${other}`, 'opens that scenario', () => choose(other));
    }
  }

  // ---- the worker

  /** Returns a new worker, as soon as it has loaded the simulator. */
  async function boot() {
    const code = await unpack(data('worker').textContent);
    const worker = new Worker(URL.createObjectURL(new Blob([code], {type: 'text/javascript'})));
    const files = [...live.querySelectorAll('script[data-file]')].map(each => [each.dataset.file, atob(each.textContent)]);
    const ready = new Promise((resolve, reject) => {
      worker.onmessage = ({data: answer}) => answer.isReady ? resolve(worker) : reject(answer.failure);
      worker.onerror = event => reject(event.message);
    });
    worker.postMessage({wasm: await unpackBase96(data('simulator').textContent), files});
    return ready;
  }

  function stop() {
    booted.then(worker => worker.terminate());
    booted = boot();
    abort();
  }

  /** Unpacks a gzip file in the Base96 of the Java class with that name. */
  function unpackBase96(text) {
    const digits = text.replaceAll('\t', '<');
    const bytes = new Uint8Array(digits.length);
    const powers = Array.from({length: 54}, (_, exponent) => 2 ** exponent);
    let size = 0, pending = 0, bits = 0;
    for (let start = 0; start < digits.length - 1; start += 7) {
      let group = 0;
      for (let i = start; i < start + 7; i++) group = group * 96 + digits.charCodeAt(i) - 32;
      pending = pending * powers[46] + group;
      for (bits += 46; bits >= 8; size++) {
        bits -= 8;
        bytes[size] = Math.floor(pending / powers[bits]);
        pending -= bytes[size] * powers[bits];
      }
    }
    return gunzip(bytes.subarray(0, size - Number(digits.at(-1))));
  }

  /** Says what the simulator is doing. The stages are those of the Java class PageProgress. */
  function progressText({stage, nanos, endNanos}) {
    const seconds = time => `${(time / 1e9).toLocaleString('en', {maximumFractionDigits: time < 1e10 ? 3 : 0})} s`;
    const reached = `${seconds(nanos)} of ${endNanos ? seconds(endNanos) : 'virtual time'}`;
    return [`simulated ${reached}`, `simulating again for the report, at ${reached}`,
      `simulating the unchanged scenario for comparison, at ${reached}`, 'writing the report'][stage];
  }

  /** Calls a function of the simulator. A slow call shows the time that has passed, because it may take long to report any progress. */
  function call(name, ...values) {
    const begun = performance.now();
    let doing = '';
    const timer = setInterval(() => {
      progress.textContent = `Running for ${Math.round((performance.now() - begun) / 1000)} s${doing} `;
      if (!running.isConnected) says.append(running);
    }, 500);
    return new Promise((resolve, reject) => {
      abort = () => resolve({error: 'Stopped.'});
      booted.then(worker => {
        worker.onmessage = ({data: answer}) => {
          if (answer.progress === undefined) resolve(answer.result || {error: `The simulator failed: ${answer.failure}`});
          else doing = ': ' + progressText(answer.progress);
        };
        worker.postMessage({call: name, values});
      }, reject);
    }).finally(() => {
      clearInterval(timer);
      running.remove();
    });
  }

  /** Does something after all that was asked for before. The controls wait for the last run, because they show what it will do. */
  function next(work) {
    waiting++;
    const done = queue.then(work).finally(() => {
      undo.disabled = at <= 0;
      redo.disabled = at >= steps.length - 1;
      choice.value = wanted ?? name;
      if (--waiting === 0) fillControls();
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
      const last = work.of(scenario) ?? steps.slice(0, at + 1).findLast(step => step.name === scenario);
      const original = {name: scenario, base: scenarios[scenario] ?? drafts.get(scenario)};
      let error;
      await execute(last ?? original, {isGiven: true, onError: result => error = result.error});
      // Another release may have written the page since the work was stored.
      if (error && last && await execute(original, {isGiven: true})) error = `Your last state of ${scenario} has not run. ${error}`;
      if (error) complain({error});
      if (wanted === scenario) wanted = undefined;
    });
  }

  /** Runs a text. If it is valid, it becomes the next step. */
  function run(yaml) {
    const scenario = name;
    next(async () => {
      const revised = await call('revise', scenario, yaml, scenarios[scenario] ?? yaml);
      const onError = result => complainAboutText(result, yaml);
      if (revised.error) return onError(revised);
      const settings = scenario === name ? settingsAfterDraft(yaml) : {};
      await execute({name: scenario, base: revised.text, settings}, {typed: yaml, onError});
    });
  }

  /** The player's buttons keep this place on the screen, although a changed run has a report of another height. */
  const bottomOfButtons = () => area.querySelector('.player .controls').getBoundingClientRect().bottom;

  /**
   * Runs the text of a scenario with settings, which mean the same as --set. Returns whether that has worked.
   *
   * @param step the position of the run among the steps, if it was run before
   * @param address the link that has asked for the run
   * @param isGiven whether the reader only opens the state, and has not made it just now
   * @param typed the draft from which the text comes
   */
  async function execute({name: scenario, base, settings = {}}, {step, address, isGiven = false, typed, onError = complain} = {}) {
    const source = sourceOf(scenario, base);
    const lines = linesOf(settings);
    const result = await call('run', scenario, base, lines, source);
    if (result.error) {
      onError(result);
      return false;
    }
    diagram.scenario = await packed({name: scenario, base, settings});
    const isOther = scenario !== name || String(result.groups) !== String(steps[at]?.groups);
    if (scenario !== name) group.replaceChildren();
    if (scenario !== name && drafts.has(scenario)) folded.open = true;
    name = scenario;
    at = step ?? (steps.length = at + 1);
    steps[at] = {name, base, settings, text: result.text, seed: result.seed, loss: result.loss, groups: result.groups};
    work.show(steps[at], isGiven);
    if (drafts.get(name) === (typed ?? result.text)) keepDraft(result.text);
    if (!drafts.has(name) || problem.previousSibling !== belowText) problem.remove();
    fill(text, drafts.get(name) ?? result.text);
    listDrafts();
    const bottom = bottomOfButtons(), isChange = outcome !== '';
    whatIf.hidden = !result.comparison;
    fillTables(comparison, result.comparison && [result.comparison]);
    changedCommand.textContent = result.command + (source ? '' : '  # after Save scenario');
    exercise.show(steps[at], hasMenu() ? result.fields : [], changedCommand.textContent);
    listFaults(result);
    if (waiting <= 1) fillControls(); // they may need a further row, which the player must allow for
    show(result, isOther, address);
    if (isChange && (scrollY > 0 || !isOther)) scrollBy(0, bottomOfButtons() - bottom);
    diagram.remember();
    return true;
  }

  const linesOf = settings => Object.entries(settings).map(setting => setting.join('=')).join('\n');

  const hasMenu = () => Object.keys(menu).length > 0;

  /** What `dsim run` calls a text: a shipped scenario, or this page with its record. Empty if the reader has to save the text. */
  function sourceOf(scenario, base) {
    if (base !== scenarios[scenario]) return '';
    return hasMenu() ? scenario : command?.match(/ replay (['"]?)(.*)\1$/m)?.[2] ?? '';
  }

  /** Shows a value in a field, unless the reader may be typing there. */
  function fill(field, value) {
    if (document.activeElement !== field) field.value = value;
  }

  /** Until the reader chooses a group, the number of nodes belongs to the largest group. */
  function fillControls(step = steps[at]) {
    if (!step) return;
    const [chosen, size] = step.groups.find(([each]) => each === group.value) ?? step.groups.reduce((a, b) => a[1] > b[1] ? a : b);
    group.replaceChildren();
    step.groups.forEach(([value, members]) => make('option', group, {value, textContent: `× ${value}`}).dataset.size = members);
    group.hidden = step.groups.length === 1;
    group.value = chosen;
    fill(seed, step.seed);
    fill(loss, step.loss);
    fill(count, size);
    fill(text, drafts.get(name) ?? step.text);
  }

  const go = step => next(() => steps[step] && execute(steps[step], {step}));

  /** Such as 43 after 42, and su:1234568 after su:1234567. */
  const seedAfter = text => text.replace(/^0x.*|\d*$/i, number => BigInt.asUintN(64, BigInt(number) + 1n));

  /** The settings of the present run with further values. A field that returns to its first value is no change any more. */
  function settingsWith(values) {
    const original = steps.find(step => step.base === steps[at].base && !Object.keys(step.settings).length);
    const before = new Map(original && [['network.loss', original.loss], ...original.groups.map(([each, size]) => [`nodes.${each}.count`, String(size)])]);
    return Object.fromEntries(exercise.combine(steps[at].settings, values).filter(([path, value]) => before.get(path) !== value));
  }

  /** Runs the values of fields. Other nodes or inputs change the scenario's own faults, so the reader's faults are fitted to them. */
  async function change(values) {
    const step = steps[at], asked = settingsWith(values);
    const keys = Object.keys(values).filter(key => key === 'seed' || asked[key] !== step.settings[key]);
    const needsFitting = step.settings.faults && keys.some(key => key !== 'seed' && key !== 'network.loss');
    const {settings, dropped, error} = needsFitting
        ? await call('refit', name, step.base, linesOf(step.settings), linesOf(asked), sourceOf(name, step.base)) : {settings: asked};
    if (error) complain({error});
    if (error || !await execute({...step, settings})) return false;
    if (drafts.has(name)) laterKeys.keep(name, [...new Set([...laterKeys.get(name) ?? [], ...keys])]);
    if (dropped?.length) {
      const listed = dropped.slice(0, 3).join(', ') + (dropped.length > 3 ? ` and ${dropped.length - 3} more` : '');
      make('p', says, {textContent: `This run starts without your faults ${listed}. Undo brings them back.`});
    }
    return true;
  }

  /** Applies the value of a field, unless it is empty or another scenario has been loaded. Afterwards, the arrow keys step again. */
  function set(settings) {
    const meant = name;
    document.activeElement.blur();
    next(() => name === meant && Object.values(settings).every(Boolean) && change(settings));
  }

  /** Runs the values of a lab's fields. The answer stands at the top of the page. */
  function applyExercise(values) {
    const meant = name;
    next(async () => name === meant && await change(values) && scrollTo(0, 0));
  }

  /** Changes the faults of the scenario, and runs it. */
  async function changeFaults(how, value, onError = complain) {
    const edited = await call('edit', name, steps[at].text, steps[at].base, how, value);
    if (edited.error) onError(edited);
    if (edited.error || !await execute({...steps[at], settings: settingsWith(edited.settings)}, {onError})) return false;
    if (how === 'faults+' && edited.settings.workload) {
      make('p', says, {textContent: 'No node probes the leader here, so a survivor is told to start an election 1 s after the crash.'});
    } else if (Object.keys(edited.settings).some(key => key.endsWith('.probe-after'))) {
      make('p', says, {textContent: 'No member would notice this crash, so the members now probe their leader.'});
    }
    if (drafts.has(name)) make('p', says, {textContent: 'Your draft does not have this change of the faults. Add it there before you run the draft.'});
    return true;
  }

  /** Changes the faults, unless another run has replaced the run in which the reader has clicked. */
  function edit(how, value) {
    const meant = steps[at];
    next(() => (steps[at] === meant || how === 'faults+' && name === meant.name) && changeFaults(how, value));
  }

  /** A button that changes the faults. It takes a double click as one click. */
  const faultButton = (parent, label, title, act) => button(parent, label, title, event => event.detail > 1 || act());

  function listFaults(result) {
    fault.placeholder = result.exampleFault;
    faults.replaceChildren(result.faults.length || result.isRandom ? 'Faults' : '');
    result.faults.forEach((each, i) => {
      const item = faultButton(faults, '', 'remove this fault', () => edit('faults-', String(i)));
      make('code', item, {textContent: each});
      item.append(' ✕');
    });
    if (result.isRandom) faultButton(faults, 'List random faults', 'so that each can be removed', () => edit('chaos', ''));
  }

  /** The nodes of the report that stand before and after the diagram. */
  function shownReport() {
    const nodes = [...live.parentNode.childNodes].filter(node => node.tagName !== 'SCRIPT');
    return [nodes.slice(0, nodes.indexOf(area)).filter(node => node !== live), nodes.slice(nodes.indexOf(area) + 1)];
  }

  /** The same two parts of the report of a run. Without a change, that is the written report. */
  function reportOf(result) {
    const isUnchanged = steps[at].text === scenarios[name];
    if (isUnchanged && name === live.dataset.first) return written;
    const page = make('template', document.createElement('div'), {innerHTML: result.report}).content;
    if (command && isUnchanged) reproduction(page).textContent = command.replace(live.dataset.first, name);
    else if (!sourceOf(name, steps[at].base)) reproduction(page).textContent = changedCommand.textContent;
    const nodes = [...page.childNodes], middle = nodes.indexOf(page.querySelector('.spacetime'));
    return [nodes.slice(0, middle), nodes.slice(middle + 1)];
  }

  /** Replaces the report around the diagram. */
  function show(result, isOther, address) {
    written ??= shownReport();
    const [before, after] = reportOf(result);
    shownReport().flat().forEach(node => node.remove());
    const working = before.findLastIndex(node => node.matches?.('h1, .verdict, .answer')) + 1; // the fields stay beside the answer
    live.before(...before.slice(0, working));
    area.before(...before.slice(working));
    area.after(...after);
    document.title = document.querySelector('h1').textContent;
    let differences;
    if (!outcome) diagram.show(result.diagram);
    else if (isOther || address) diagram.show(result.diagram, address ?? new URLSearchParams());
    else differences = diagram.change(result.diagram);
    described = '';
    states = {};
    if (!outcome || address) {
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
    if (all) button(says, `First difference at ${clockTime(first)}`, 'in the diagram', () => diagram.centre(first));
  }

  // ---- the player

  const seconds = nanos => (nanos / 1e9).toFixed(9).replace(/\.?0+$/, '') + 's';

  /** Why a node cannot crash or restart at an instant; undefined if it can. */
  function obstacle(node, action, instant) {
    const last = diagram.lastChange(node.name, instant);
    if (!diagram.lastChange(node.name, Infinity)) return `${node.shownName} cannot crash: it is no running node of the scenario.`;
    if (!last) return `${node.shownName} cannot crash at ${clockTime(instant)}, because it has not started yet. Play on, and click again.`;
    if (action === 'crash' && last === 'crash') return `${node.shownName} is already down at ${clockTime(instant)}.`;
    if (action === 'restart' && last !== 'crash') return `${node.shownName} has already restarted at ${clockTime(instant)}.`;
  }

  /** A paused player moves on to the new fault, so that the click has a visible effect. */
  function toggleNode(node, nanos) {
    const instant = Math.ceil((nanos + 1) / 1e5) * 1e5, action = node.outage === 'down' ? 'restart' : 'crash', meant = name;
    next(async () => {
      if (name !== meant) return;
      const error = obstacle(node, action, instant);
      if (error) return complain({error});
      const isDone = await changeFaults('faults+', `{at: ${seconds(instant)}, ${action}: ${node.name}}`);
      if (isDone && !player.drawn().isPlaying) player.seek(instant);
    });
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
    faultButton(player.extras, `${node.outage === 'down' ? 'Restart' : 'Crash'} it now`, 'the run goes on from here',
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
      faultButton(actions, 'Lose this message', 'runs the scenario without it', () => edit('faults+', `{lose: ${message}}`));
      faultButton(actions, 'Delay it by 100 ms', 'runs the scenario with it later',
          () => edit('faults+', `{delay: {message: ${message}, by: 100ms}}`));
    }
    const node = diagram.node(event), crash = diagram.crashTime(event);
    if (crash >= 0) {
      faultButton(actions, `Crash ${node} now`, 'runs the scenario with a crash right after this event',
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
    const link = make('a', live, {href: URL.createObjectURL(new Blob([text.value], {type: 'text/yaml'})), download: name + '.yaml'});
    link.click();
    link.remove();
  }

  /** A scenario as a parameter of the address. The scenario that the page brings needs none. */
  async function packed({name, base, settings}) {
    if (name === live.dataset.first && base === scenarios[name] && !Object.keys(settings).length) return '';
    const stream = new Blob([`${name}\t${JSON.stringify(settings)}\n${base}`]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
    return btoa(String.fromCharCode(...bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
  }

  /** The name, the settings and the text of the scenario in an address. Fails if the scenario is damaged. */
  async function scenarioIn(address) {
    const packed = address.get('scenario');
    if (packed === null) return {name: live.dataset.first, base: scenarios[live.dataset.first]};
    const bytes = Uint8Array.from(atob(packed.replace(/-/g, '+').replace(/_/g, '/')), c => c.charCodeAt(0));
    const unpacked = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))).text();
    const end = unpacked.indexOf('\n');
    const [scenario, settings = '{}'] = unpacked.slice(0, end).split('\t');
    return {name: scenario, base: unpacked.slice(end + 1), settings: JSON.parse(settings)};
  }

  /** Shows the run of a link, or says why that is impossible. */
  async function follow(address) {
    const scenario = await scenarioIn(address).catch(() => null);
    let error = '';
    if (!scenario || isCut(address) && !address.has('scenario')) error = 'It is damaged, or was cut short. Ask for the whole link.';
    else await execute(scenario, {address, isGiven: true, onError: result => error = result.error});
    if (!steps.length) await execute(await scenarioIn(new URLSearchParams()), {isGiven: true});
    if (error) complain({error: `This page does not show the run of the link. ${error}`});
    else if (isCut(address)) complain({error: CUT_LINK});
  }

  diagram.onaddress = address => next(() => follow(address));

  async function copyLink() {
    player.pause();
    diagram.remember();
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
    await (booted = boot());
    const read = async part => JSON.parse(new TextDecoder().decode(await unpack(data(part).textContent)));
    [scenarios, menu] = [await read('scenarios'), await read('menu')];
    for (const [label, entries] of Object.entries(menu)) {
      const family = make('optgroup', choice, {label});
      Object.entries(entries).forEach(([value, textContent]) => make('option', family, {value, textContent}));
    }
    choice.hidden = choice.length <= 1;
    await follow(firstAddress);
    next(() => enableControls(true));
  }

  queue = open().catch(error => {
    say(`This browser cannot run the simulator (${error}). Chromium 119, Firefox 120 and Safari 18.2 can.`, true);
  });
})();
