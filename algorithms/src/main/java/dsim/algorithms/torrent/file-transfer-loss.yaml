scenario: file-transfer-loss
format: 1
question: Five clients download a file by TCP, over links that lose 0.1 % to 10 % of the segments. How much does loss slow them down?
expected: >
  By Mathis's formula, throughput falls with the square root of the loss: ten times the loss leaves a third of it. At 10 % it
  falls further, since the sender often waits for a timeout.

stop: {when: quiescent}

network:
  latency: 20ms
  links:
    - {from: server, to: client1, loss: 0.1%}
    - {from: server, to: client2, loss: 0.3%}
    - {from: server, to: client3, loss: 1%}
    - {from: server, to: client4, loss: 3%}
    - {from: server, to: client5, loss: 10%}

nodes:
  server: {run: file-transfer, params: {size: 64MiB}}
  client: {run: file-transfer, count: 5, params: {size: 64MiB, pipeline: 8}}

expect:
  - {finally: clients-complete}
