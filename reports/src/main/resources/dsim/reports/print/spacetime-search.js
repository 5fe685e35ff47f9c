/** For each event whether it matches all terms of a search; null if the search is empty. Both ends of a message match alike. */
function matching(run, query) {
  const terms = query.toLowerCase().match(/\S+/g);
  if (!terms) return null;
  const lower = names => names.map(name => name.toLowerCase());
  const nodes = lower(run.nodes), names = lower(run.names), texts = lower(run.texts);
  const drops = new Map(); // by the sending of their messages
  for (let i = 0; i < run.kind.length; i++) if (run.kind[i] === run.DROP) drops.set(run.link[i], i);

  const isMessage = event => run.kind[event] === run.SEND;
  const textOf = event => texts[run.text[event]] ?? '';
  const isCalled = (node, word) => nodes[node] === word || run.shownNames[node].endsWith(' ' + word);
  const concerns = (event, node) => isCalled(run.node[event], node) || isMessage(event) && isCalled(run.link[event], node);

  const sentences = new Map(); // a long run repeats few sentences many times
  function sentenceOf(event) {
    const key = run.sentences.has(event) || run.isRestart(event) ? -1 - event
        : ((run.text[event] + 1) * run.kinds.length + run.kind[event]) * nodes.length + run.node[event];
    if (!sentences.has(key)) sentences.set(key, sentence(run, event).toLowerCase());
    return sentences.get(key);
  }

  function wasDropped(sent, how) {
    if (how === 'yes' || how === 'no') return drops.has(sent) === (how === 'yes');
    return names[run.name[drops.get(sent)]] === how;
  }

  /** The name of a node or a message must match as a whole, so that p1 does not find p10. */
  function hasWord(word) {
    if (nodes.includes(word)) {
      const mentions = texts.map(text => text.includes(word) && text.split(/[^\p{L}\d_-]+/u).includes(word));
      return event => concerns(event, word) || mentions[run.text[event]];
    }
    const isIdentity = /#|->/.test(word);
    return event => {
      if (textOf(event).includes(word)) return true;
      if (!isMessage(event)) return sentenceOf(event).includes(word);
      if (drops.has(event) && whyDropped(run, drops.get(event)).split(/:? /).includes(word)) return true;
      return isIdentity ? identity(run, event).toLowerCase().split(' ').includes(word) : names[run.name[event]].includes(word);
    };
  }

  const tests = terms.map(term => {
    const [, key, value] = /^(\w+):(.*)$/.exec(term) ?? [];
    switch (key) {
      case 'type': return event => value === (isMessage(event) ? names[run.name[event]] : textOf(event).split('[')[0]);
      case 'from': return event => isMessage(event) && isCalled(run.node[event], value);
      case 'to': return event => isMessage(event) && isCalled(run.link[event], value);
      case 'node': return event => concerns(event, value);
      case 'drop': return event => isMessage(event) && wasDropped(event, value);
      default: return hasWord(term);
    }
  });
  const found = new Uint8Array(run.kind.length);
  for (let i = 0; i < found.length; i++) found[i] = run.isEnd(i) ? found[run.link[i]] : tests.every(test => test(i));
  return found;
}
