/**
 * Plays a run in an element: its nodes, and the messages between them.
 *
 * @param colours returns the colours of the screen, or of paper if its argument is true
 * @param onTime called with the nanoseconds that are shown, whether the reader has moved there, and whether the run is playing
 */
function createPlayer(parent, colours, onTime) {
  const SENTENCE_STAYS = 4000; // milliseconds of playing
  const root = make('div', parent, {className: 'player', hidden: true});
  const question = make('p', root, {className: 'topic'});
  const canvas = make('canvas', root, {className: 'stage', onclick});
  canvas.setAttribute('role', 'img');
  canvas.setAttribute('aria-label', 'The nodes, and the messages between them');
  const caption = make('p', root, {className: 'caption'});
  const headline = make('b', caption), subline = make('span', caption);
  headline.setAttribute('aria-live', 'polite');
  const controls = createControls(root, {toggle: () => isPlaying ? pause() : play(), step, jump, present, scrub: moveTo,
    refold: () => draw(), open: row => openRow(run.scene.story[row])});
  const side = make('div', root, {className: 'side'});
  const sketch = make('div', side, {className: 'tables sketch'});
  const contents = make('p', side, {className: 'contents'});
  const groups = make('ul', side, {className: 'groups'});
  const types = make('div', side, {className: 'types'}), note = make('p', side, {className: 'note'});
  const choice = make('select', side, {onchange: () => select(Number(choice.value))});
  choice.setAttribute('aria-label', 'Node to describe');
  const tables = make('div', side, {className: 'tables'});
  const state = make('p', side, {className: 'state'}), extras = make('div', side);
  const story = make('ol', side, {className: 'story'});

  const stage = createStage(canvas);
  let run, pace, colour, moment, stops, clicked, millis = 0, nanos = 0, selected = -1, isPlaying = false, frame, frameTime;
  let steps, current = -1; // the position of the step that is shown, or -1 between the steps
  let lesson; // the positions of the steps that are not folded
  let explained, dwell = 0; // the positions of the steps on which Play dwells, and the milliseconds left for the present step
  new ResizeObserver(() => run && draw()).observe(canvas);
  addEventListener('resize', fitScreen);
  addEventListener('beforeprint', () => {
    pause();
    player.recolour(true);
  });
  addEventListener('afterprint', () => player.recolour());

  /** Tells the styles how much of the first screen the text above the player takes. */
  function fitScreen() {
    root.style.setProperty('--above', parent.getBoundingClientRect().top + scrollY + 'px');
  }

  /** The positions of the steps at which the arrow keys stop. */
  const route = () => controls.wantsEveryStep() ? [...steps.keys()] : lesson;

  function draw(isMoved = false) {
    const shown = steps[current] && {...steps[current], flights: flightsOf(run, steps[current], steps)};
    moment = momentAt(run, pace, millis, nanos, shown);
    stage.draw(run, moment, colour, selected);
    controls.show(millis, moment.nanos, isPlaying);
    const listed = clicked?.at === nanos ? clicked : latest(run.scene.story, nanos);
    writeCaption();
    fillSketch(sketch, isBesideStage(run, moment.sketch) ? moment.sketch : undefined);
    fillGroups(moment, groups, colour);
    setText(note, describeStage(run, moment));
    setText(contents, (moment.contentsBeside ?? []).flat().join('\n'));
    const hopStart = pathDrawnBy(run, steps[current]?.number)?.at(-2);
    const inFocus = moment.nodes[selected] ?? moment.nodes[moment.actor ?? hopStart];
    fillTables(tables, inFocus?.look.tables);
    setText(state, selected < 0 ? '' : describeNode(run, moment, selected, steps).join('\n'));
    [...story.children].forEach((item, i) => item.classList.toggle('now', run.scene.story[i] === listed));
    onTime(moment.nanos, isMoved, isPlaying);
    player.ondraw(moment.nodes[selected], isPlaying);
  }

  /** Whether further steps of the same instant follow the step that is shown. */
  const isUnfinished = () => current >= 0 && steps[current + 1]?.at === nanos;

  /** Says where the present step stands on the route, and how many steps were folded into it. A chapter may lead to a folded step. */
  function describePosition() {
    const all = route(), taken = all.filter(i => i <= current), isOnRoute = taken.at(-1) === current;
    const folded = isOnRoute ? current - (taken.at(-2) ?? -1) - 1 : 0;
    return [`${isOnRoute ? '' : 'a repetition after '}step ${taken.length} of ${all.length}`,
      folded > 0 && `${folded} ${folded > 1 ? 'repetitions' : 'repetition'} skipped`,
      steps[current].isPastLimit && 'the run is long, so some steps are left out'].filter(Boolean).join(' · ');
  }

  /** A step's sentence is the headline. While time runs, the chapter is the headline, because it changes less often. */
  function writeCaption() {
    const event = latest(run.scene.captions, nanos);
    const title = event ? withTime(event) : '', sentence = latest(steps, nanos);
    const isPastLoss = millis >= pace.length && run.isLoss(sentence?.event); // the film rests on its result
    const isRecent = !isPastLoss && sentence?.at > (event?.at ?? -1) && millis - pace.millisAt(sentence.at) < SENTENCE_STAYS;
    const isAtStart = nanos === 0 && !isPlaying && steps.length && (document.fullscreenElement || !title);
    setText(headline, withTiedUnits(steps[current]?.text ?? (isAtStart ? 'Press → for the first step' : title)));
    headline.classList.toggle('long', headline.textContent.length > 125);
    caption.classList.toggle('hint', Boolean(isAtStart) && current < 0);
    setText(subline, current >= 0 ? describePosition() : isRecent ? withTiedUnits(sentence.text) : '');
  }

  /** Lets some milliseconds of playing pass, but stops at the next explained step. */
  function passTime(elapsed) {
    const time = Math.min(pace.length, millis + elapsed), instant = Math.max(nanos, pace.nanosAt(time));
    const next = explained.find(i => i > current && nanos <= steps[i].at && steps[i].at <= instant);
    if (next === undefined) {
      if (instant > nanos || time === pace.length) current = -1;
      [millis, nanos] = [time, instant];
    } else {
      setInstant(steps[next].at);
      [current, dwell] = [next, readingMillis(steps[next])];
    }
  }

  function advance(now) {
    const elapsed = Math.min(100, now - (frameTime ?? now)) * controls.speed();
    frameTime = now;
    dwell = current < 0 ? 0 : dwell - elapsed;
    if (dwell <= 0) passTime(elapsed);
    isPlaying = dwell > 0 || millis < pace.length;
    draw();
    if (isPlaying) frame = requestAnimationFrame(advance);
  }

  function play() {
    if (isPlaying) return;
    if (millis >= pace.length && !isUnfinished()) setInstant(0);
    [isPlaying, frameTime, dwell] = [true, undefined, 0];
    frame = requestAnimationFrame(advance);
  }

  function pause() {
    if (!isPlaying) return;
    cancelAnimationFrame(frame);
    isPlaying = false;
    draw();
  }

  function moveTo(time) {
    [millis, nanos, current] = [time, pace.nanosAt(time), -1];
    draw(true);
  }

  /** Sets the time of the run exactly, which the time of the playing cannot. */
  function setInstant(instant) {
    [millis, nanos, current] = [pace.millisAt(instant), Math.min(run.end, Math.round(instant)), -1];
  }

  function goTo(instant) {
    setInstant(instant);
    draw(true);
  }

  function openRow(row) {
    clicked = row;
    if (row.events?.length) player.onrow(row.events[0]);
    goTo(row.at);
  }

  /** From a chapter, the next step is the first step of the chapter's instant, even if that step is folded. */
  function step(direction) {
    pause();
    const isOver = nanos >= run.end && millis > 0, coming = isOver ? steps.length : first(steps.length, i => steps[i].at >= nanos);
    const following = current < 0 ? coming : leadsOn(steps, current) ? current + 1 : route().find(i => i > current);
    const next = direction > 0 ? following : route().findLast(i => i < (current < 0 ? coming : current));
    setInstant(steps[next]?.at ?? (direction > 0 ? run.end : 0));
    current = steps[next] ? next : -1;
    if (root.getBoundingClientRect().top > 0) root.scrollIntoView({block: 'nearest'}); // a long answer may have pushed the buttons away
    draw(true);
  }

  /** Switches to the full screen and back. A run that has played by itself starts again, so that the audience does not see its end. */
  function present() {
    if (document.fullscreenElement) {
      document.exitFullscreen();
      return;
    }
    const hasPlayed = isPlaying || current < 0 && millis >= pace.length;
    pause();
    if (hasPlayed) goTo(0);
    document.activeElement.blur(); // otherwise, the space bar would press the button again
    setText(question, document.querySelector('.answer > b')?.textContent ?? '');
    root.requestFullscreen();
  }

  /** A paused player first completes the present instant. A playing one must leave it, because it would explain its steps again. */
  function jump(direction) {
    if (direction < 0) {
      const before = isPlaying ? pace.nanosAt(millis - 700) : nanos;
      goTo(stops.findLast(stop => stop < before) ?? 0);
      return;
    }
    const next = stops.find(stop => stop > nanos || !isPlaying && isUnfinished() && stop === nanos);
    if (next === undefined) pause();
    goTo(next ?? run.end);
  }

  function select(node) {
    choice.value = selected = node;
    draw();
    if (node >= 0) side.scrollTop = choice.offsetTop - side.offsetTop - (tables.children.length ? 0 : side.clientHeight / 2);
  }

  function onclick(event) {
    const {node, flight} = stage.find(event.offsetX, event.offsetY);
    if (event.detail > 1) return; // the second half of a double click would undo the first
    if (node >= 0 && !event.shiftKey) player.onnode(moment.nodes[node], moment.nanos);
    if (flight) player.onmessage(flight.sent, identity(run, flight.sent));
    else select(node);
  }

  /** The times of the chapters. Of an algorithm without news, these include sentences that are well apart from others. */
  function findStops() {
    const times = [...run.scene.stops, ...run.scene.trail.map(row => row.at)];
    for (const {at} of run.scene.hasNews ? [] : steps) {
      if (times.every(time => Math.abs(pace.millisAt(time) - pace.millisAt(at)) > 2500)) times.push(at);
    }
    return times.sort((a, b) => a - b);
  }

  function load(next) {
    run = next;
    pace = createPace(run.scene.pace);
    run.positions = new Map(run.nodes.map((name, node) => [name, node]));
    run.startTimes = [];
    run.changes.forEach(event => run.startTimes[run.node[event]] ??= run.time[event]);
    run.rumours = run.scene.links.length && !run.scene.hasTopology ? findRumours(run) : [];
    run.rows = nodesWithRows(run);
    root.style.setProperty('--rows', footHeight(run) + 'px');
    root.classList.toggle('wide', run.scene.width > 1300 && run.scene.places.length > 3 || run.scene.cuts.some(cut => cut.isPartition));
    root.classList.toggle('grouped', run.scene.looks.all.some(look => look.group));
    const hasTrail = run.scene.trail.length > 0;
    root.classList.toggle('failed', hasTrail);
    story.setAttribute('aria-label', hasTrail ? 'Trail of the failure' : 'Main events');
    if (hasTrail) root.prepend(story); else side.append(story);
    run.scene.story = [run.scene.trail, run.scene.story].find(rows => rows.length) ?? run.scene.captions;
    steps = findSteps(run);
    lesson = findLesson(run, steps);
    explained = lesson.filter(i => isExplained(run, steps, i));
    stops = findStops();
    root.hidden = false;
    controls.load(run, pace, lesson.length < steps.length);
    choice.replaceChildren();
    make('option', choice, {value: -1, textContent: player.hint});
    run.scene.places.forEach((_, node) => make('option', choice, {value: node, textContent: run.shownNames[node]}));
    selected = run.scene.opensNode ?? selected;
    choice.value = selected = selected < run.scene.places.length ? selected : -1;
    story.replaceChildren();
    for (const row of run.scene.story.slice(0, 100)) {
      const {at, text} = row;
      const item = make('button', make('li', story), {type: 'button', onclick: () => openRow(row)});
      make('time', item, {textContent: clockTime(at)});
      make('span', item, {textContent: text});
    }
  }

  const player = {
    /** Tells the reader how to select a node. A page on which a click does more has its own words. */
    hint: 'Click a node to see its state',
    /** Called with a node that was clicked, and the time. */
    onnode() {},
    /** Called with the sending and the identity of a message that was clicked. */
    onmessage() {},
    /** Called with the event of a row of the trail that was clicked. */
    onrow() {},
    /** Called after each picture with the selected node, if there is one, and whether the run is playing. */
    ondraw() {},
    /** An element below the state of the selected node, for a page that knows more about it. */
    extras,
    play, pause,
    /** Shows a run from an instant. Without one, it stands still where its command has asked for, or where it went wrong. */
    show(next, instant) {
      if (!next.scene.pace) return;
      const isStepping = current >= 0 && !isPlaying;
      load(next);
      if (instant === undefined) fitScreen(); // a changed run keeps its nodes under the pointer
      const failure = run.marks.find(mark => mark.isFailure);
      const still = run.scene.opensAt ?? (failure && (run.scene.onset ?? failure.at));
      setInstant(instant ?? still ?? 0);
      player.recolour();
      if (isStepping || still !== undefined && instant === undefined) pause();
      else if (!matchMedia('(prefers-reduced-motion: reduce)').matches) play();
    },
    /** The instant and the step at which the player stands. It is undefined while the run plays. */
    still: () => run && !isPlaying ? {nanos, step: current} : undefined,
    /** Stops at an instant, and at one of the steps of that instant if its position is given. */
    seek(instant, position) {
      if (!run) return;
      pause();
      setInstant(instant);
      if (steps[position]?.at === nanos) current = position;
      draw();
    },
    recolour(isPaper = false) {
      if (!run) return;
      colour = colours(isPaper);
      fillTypes(run, types, colour);
      draw();
    },
    /** The current picture as data, for scripts and tests. */
    drawn: () => moment && {nanos: moment.nanos, isPlaying, caption: headline.textContent.replaceAll('\u00a0', ' '), length: pace.length,
      step: current, steps: steps.length, sketch: moment.sketch, cards: moment.marks.map(mark => mark.look).filter(look => look.isCard),
      nodes: moment.nodes.map(({name, identifier, outage, roles, point, look, written = []}) =>
        ({name, identifier, outage, point, roles: roles.map(role => role.label), look, written})),
      marks: moment.marks.filter(mark => mark.point),
      links: moment.links.map(ends => ends.map(node => run.nodes[node])),
      messages: moment.flights.map(({sent, share, isOver, point, type, content, box, written}) =>
        ({identity: identity(run, sent), share, isLost: isOver, point, content, box, written, look: run.look[type]}))},
  };
  return player;
}
