use: three.yaml
network: {latency: {dist: empirical, file: delays.csv}}
