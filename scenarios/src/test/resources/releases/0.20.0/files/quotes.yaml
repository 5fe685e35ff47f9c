stop: {at: 2s}
nodes: {feed: {python: quotes.py}}
measure: [messages.by-type]
