question: Does the client fetch its block, and show what a changed transaction does to its hash?
stop: {at: 5min}
nodes:
  peer: {run: bitcoin-peer, host: 192.0.2.7}
  # dsim's client fetches all headers, from which the checker knows the height of each block.
  witness: {run: bitcoin-client, params: {height: 4312, earlier-blocks: 0}}
  # The student's program. p1 gets block 2812, because its six transactions test the merkle tree.
  # The seed draws the heights of p2 and p3. A cell 'height' in the class list replaces all three.
  p:
    python: "lab5.py 192.0.2.7 8333 {height:2812|1..500|501..4300}"
    folder: reference       # grade puts the folder of each student here
    count: 3
    start: {at: 1s, every: 10s}
    exceptions: allowed     # an exception counts by what the program then fails to do
expect:
  - finally: {checker: duties.py}
    says: The client fetches the block of its height, and shows that a change alters its merkle root and hash.
