question: Is at most one peer in the critical section at a time, and does each get its turns?
stop: {at: 30s}
nodes:
  p:
    python: "mutex.py {n} 3"
    count: 3
    watch:
      - {line: Entering, acquire: section}
      - {line: Leaving, release: section}
expect:
  - {always: mutual-exclusion, says: "At most one peer is in the critical section at a time."}
  - {finally: {prints: Leaving, each: p, times: 4}, says: "Each peer leaves it four times."}
