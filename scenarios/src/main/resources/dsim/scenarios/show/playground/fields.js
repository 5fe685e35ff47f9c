/**
 * The fields in which the reader types the exercise of a lab. The value of each field is a setting under its option.
 *
 * @param apply runs the scenario with the values of all fields
 */
function labFields(parent, apply) {
  const element = make('div', parent, {className: 'exercise', hidden: true});
  const forms = new Map(); // by scenario, so that typed values outlast a visit to another lab
  const isCount = key => /^nodes\..*\.count$/.test(key);
  const valueOf = input => input.value.replace(/^\s*\n|\s+$/g, '').replaceAll('\n', '\r');
  let shown;

  /** Makes room for the value of a field, or for its example. */
  function widen(input) {
    input.parentNode.style.setProperty('--length', Math.min(40, (input.value || input.placeholder).length));
  }

  function create(fields) {
    const parts = document.createElement('div');
    const row = make('div', parts, {className: 'row'}), hint = make('div', parts, {className: 'hint'});
    const submit = () => apply(Object.fromEntries(inputs.map(({field, input}) =>
      [field.option, field.isTable ? valueOf(input) : input.value.trim()])));
    const inputs = fields.map(field => {
      const meaning = field.meaning + (field.mayRepeat ? ' (separate several with ;)' : '');
      const label = make('label', row, {title: meaning, className: field.isTable ? 'table' : ''});
      make('code', label, {textContent: field.option});
      const input = make(field.isTable ? 'textarea' : 'input', label, {
        name: field.option,
        placeholder: field.isTable ? `Paste ${field.meaning}` : `e.g. ${field.example}`,
        spellcheck: false,
        oninput: () => widen(input),
        onfocus: () => hint.textContent = `${field.option}: ${meaning}`,
        onkeydown: event => {
          if (event.key === 'Enter' && (!field.isTable || event.ctrlKey || event.metaKey)) submit();
        },
      });
      return {field, input, applied: ''};
    });
    make('button', row, {type: 'button', textContent: 'Apply', title: 'runs the lab with these values', onclick: submit});
    hint.textContent = 'Type the numbers of your exercise, and press Apply. An empty field keeps the value of the scenario.';
    return {parts, inputs, command: make('code', parts, {className: 'command'})};
  }

  /** Shows the fields of a run. A field keeps its text while it has the focus, or a value that has not run yet. */
  function show({name, settings}, fields, command) {
    if (!forms.has(name)) forms.set(name, create(fields));
    if (shown !== forms.get(name)) element.replaceChildren(forms.get(name).parts);
    shown = forms.get(name);
    element.hidden = fields.length === 0;
    for (const each of shown.inputs) {
      const value = settings[each.field.option] ?? '';
      const isApplied = valueOf(each.input).trim() === each.applied.trim();
      if (isApplied && each.input !== document.activeElement) each.input.value = value;
      each.applied = value;
      widen(each.input);
    }
    shown.command.textContent = fields.some(field => settings[field.option]) ? command : '';
  }

  /**
   * The settings after a change. Another exercise starts without the changed faults, which may name nodes that are
   * gone. Of two ways to set the number of nodes, the later one wins.
   */
  function combine(settings, values) {
    const changed = (shown?.inputs ?? []).map(each => each.field)
        .filter(({option}) => option in values && values[option] !== (settings[option] ?? ''));
    const isKept = key => {
      if (key === '--nodes') return !Object.keys(values).some(isCount);
      if (isCount(key)) return !changed.some(field => field.mayCountNodes);
      return !changed.length || key.startsWith('--') || key === 'seed' || key === 'network.loss';
    };
    const kept = Object.fromEntries(Object.entries(settings).filter(([key]) => isKept(key)));
    return Object.entries({...kept, ...values}).filter(([key, value]) => value || !key.startsWith('--'));
  }

  return {show, combine};
}
