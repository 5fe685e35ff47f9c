question: Does the client fetch its block, and show what a changed transaction does to its hash?
stop: {at: 5min}
nodes:
  peer: {run: bitcoin-peer, host: 192.0.2.7}
  # dsim's client fetches all headers, from which the checker knows the height of each block.
  witness: {run: bitcoin-client, params: {height: 4312, earlier-blocks: 0}}
  # The student's program. The last argument is 170 for p1, and 2812 for p2.
  p:
    python: "lab5.py 192.0.2.7 8333 {170+(n-1)*2642}"
    folder: reference       # grade puts the folder of each student here
    count: 2
    start: {at: 1s, every: 10s}
    exceptions: allowed     # an exception counts by what the program then fails to do
expect:
  - finally: {checker: duties.py}
    says: The client fetches the block of its height, and shows that a change alters its merkle root and hash.
