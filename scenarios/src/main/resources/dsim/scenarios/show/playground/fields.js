/**
 * The fields in which the reader types the exercise of a lab. The value of each field is a setting under its option.
 *
 * @param drafts stores the values that have not run yet
 * @param apply runs the scenario with the values of all fields
 */
function labFields(parent, drafts, apply) {
  const element = make('div', parent, {className: 'exercise', hidden: true});
  const isCount = key => /^nodes\..*\.count$/.test(key);
  const valueOf = ({isTable}, text) => isTable ? text.replace(/^\s*\n|\s+$/g, '').replaceAll('\n', '\r') : text.trim();
  let run, inputs = [], command; // the run on the screen, its fields with their elements, and the element for its command

  const keyOf = field => `${run.name} ${field.option}`;
  const applied = field => run.settings[field.option] ?? '';
  const keep = (field, text) => drafts.keep(keyOf(field), valueOf(field, text) === applied(field) ? undefined : text);

  /** Makes room for the value of a field, or for its example. */
  function widen(input) {
    input.parentNode.style.setProperty('--length', Math.min(40, (input.value || input.placeholder).length));
  }

  function create(fields) {
    element.replaceChildren();
    const row = make('div', element, {className: 'row'}), hint = make('div', element, {className: 'hint'});
    const submit = () => apply(Object.fromEntries(inputs.map(({field, input}) => [field.option, valueOf(field, input.value)])));
    inputs = fields.map(field => {
      const meaning = field.meaning + (field.mayRepeat ? ' (separate several with ;)' : '');
      const label = make('label', row, {title: meaning, className: field.isTable ? 'table' : ''});
      make('code', label, {textContent: field.option});
      const input = make(field.isTable ? 'textarea' : 'input', label, {
        name: field.option,
        placeholder: field.isTable ? `Paste ${field.meaning}` : `e.g. ${field.example}`,
        spellcheck: false,
        oninput: () => {
          keep(field, input.value);
          widen(input);
        },
        onfocus: () => hint.textContent = `${field.option}: ${meaning}`,
        onkeydown: event => {
          if (event.key === 'Enter' && (!field.isTable || event.ctrlKey || event.metaKey)) submit();
        },
      });
      return {field, input};
    });
    make('button', row, {type: 'button', textContent: 'Apply', title: 'runs the lab with these values', onclick: submit});
    hint.textContent = 'Type the numbers of your exercise, and press Apply. An empty field keeps the value of the scenario.';
    command = make('code', element, {className: 'command'});
  }

  /** Shows the fields of a run. A field keeps its text while it has the focus, or a value that has not run yet. */
  function show(step, fields, commandLine) {
    if (step.name !== run?.name || fields.length !== inputs.length) create(fields);
    run = step;
    element.hidden = fields.length === 0;
    for (const {field, input} of inputs) {
      keep(field, drafts.get(keyOf(field)) ?? applied(field));
      if (input !== document.activeElement) input.value = drafts.get(keyOf(field)) ?? applied(field);
      widen(input);
    }
    command.textContent = fields.some(applied) ? commandLine : '';
  }

  /**
   * The settings after a change. The faults that the reader has added stay, unless a field replaces the nodes or sets faults itself. Of two ways to set the
   * number of nodes, the later one wins.
   */
  function combine(settings, values) {
    const changed = inputs.map(each => each.field).filter(field => field.option in values && values[field.option] !== applied(field));
    const isKept = key => {
      if (key === '--nodes') return !Object.keys(values).some(isCount);
      if (isCount(key)) return !changed.some(field => field.mayCountNodes);
      return key.startsWith('--') || key === 'seed' || key === 'network.loss' || !changed.some(field => field.mayCountNodes || field.isFault);
    };
    const kept = Object.fromEntries(Object.entries(settings).filter(([key]) => isKept(key)));
    return Object.entries({...kept, ...values}).filter(([key, value]) => value || !key.startsWith('--'));
  }

  return {show, combine};
}
