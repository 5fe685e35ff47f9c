const SPEEDS = [0.05, 0.25, 0.5, 1, 2, 4, 16, 64];

/** The buttons, the scrubber and the keys of a player. They call the functions of act. */
function createControls(root, act) {
  const row = make('div', root, {className: 'controls'});
  const button = (textContent, title, onclick, className = '') => make('button', row, {type: 'button', textContent, title, onclick, className});
  const toggle = button('▶ Play', 'play or pause (space)', () => act.toggle(), 'toggle');
  button('«', 'the previous chapter (key ,)', () => act.jump(-1)).setAttribute('aria-label', 'Previous chapter');
  button('‹ Back', 'the previous step (key ←)', () => act.step(-1));
  button('Next ›', 'the next step (key →)', () => act.step(1));
  button('»', 'the next chapter (key .)', () => act.jump(1)).setAttribute('aria-label', 'Next chapter');
  const clock = make('span', row, {className: 'clock', title: 'the time in the run'});
  const track = make('div', row, {className: 'track'});
  const marks = make('div', track, {className: 'marks'});
  const scrubber = make('input', track, {type: 'range', min: 0, step: 'any', oninput: () => act.scrub(Number(scrubber.value))});
  scrubber.setAttribute('aria-label', 'Time');
  const speed = make('select', row, {title: 'speed (keys - and +)'});
  SPEEDS.forEach(factor => make('option', speed, {value: factor, textContent: factor + '×', selected: factor === 1}));
  const unfold = make('label', row, {title: 'also stop at steps that repeat earlier steps (key e)'});
  const everyStep = make('input', unfold, {type: 'checkbox', onchange: () => act.refold()});
  unfold.append(' Every step');
  const chapters = make('select', row, {className: 'chapters', onchange() {
    act.open(chapters.selectedIndex - 1);
    chapters.selectedIndex = 0;
    chapters.blur(); // the arrow keys step again
  }});
  chapters.setAttribute('aria-label', 'Chapters');
  button('Full screen', 'only the picture, for a lecture (key f)', act.present).hidden = !document.fullscreenEnabled;

  const changeSpeed = by => speed.selectedIndex = Math.max(0, Math.min(SPEEDS.length - 1, speed.selectedIndex + by));
  const commands = {' ': () => act.toggle(), ',': () => act.jump(-1), '.': () => act.jump(1), '-': () => changeSpeed(-1),
    '+': () => changeSpeed(1), r: () => act.scrub(0), f: act.present, e: () => everyStep.click(),
    ArrowLeft: () => act.step(-1), ArrowRight: () => act.step(1), PageUp: () => act.step(-1), PageDown: () => act.step(1)};
  document.addEventListener('keydown', event => {
    const isTaken = event.key.startsWith('Page') ? !document.fullscreenElement
        : event.target.matches('textarea, select, summary, input:not([type=range], [type=checkbox])')
        || event.key === ' ' && event.target.matches('button, [type=checkbox]') || event.key.startsWith('Arrow') && event.target.matches('.plot canvas');
    if (!isTaken && !root.hidden && !event.ctrlKey && !event.metaKey && !event.altKey && Object.hasOwn(commands, event.key)) {
      event.preventDefault();
      commands[event.key]();
    }
  });

  return {
    speed: () => Number(speed.value),
    wantsEveryStep: () => everyStep.checked,
    /** Offers the chapters of a run, and marks its faults and failed checks on the scrubber. */
    load(run, pace, isFolded) {
      unfold.hidden = !isFolded;
      chapters.replaceChildren();
      chapters.disabled = !run.scene.story.length;
      ['Chapters', ...run.scene.story.slice(0, 100).map(withTime)].forEach(textContent => make('option', chapters, {textContent}));
      scrubber.max = pace.length;
      marks.replaceChildren();
      const mark = (nanos, title, className) =>
          make('i', marks, {title, className}).style.left = `${100 * pace.millisAt(nanos) / pace.length}%`;
      run.spans.filter(span => !span.node).slice(0, 300).forEach(span => mark(span.from, span.label, 'fault'));
      run.marks.filter(each => each.isFailure).forEach(each => mark(each.at, each.label, 'failure'));
    },
    show(millis, nanos, isPlaying) {
      scrubber.value = millis;
      setText(clock, clockTime(nanos));
      scrubber.setAttribute('aria-valuetext', clock.textContent);
      setText(toggle, isPlaying ? '❚❚ Pause' : '▶ Play');
    },
  };
}
