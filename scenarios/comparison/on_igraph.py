"""Runs `write FILE PEERS`, `fit FILE SAMPLES` or `study OVERLAYS PEERS SAMPLES` in igraph.

`fit` and `study` print the exponent as JSON, with the same field as dsim's `measure powerlaw` or `measure alpha`.
"""

import json
import math
import random
import statistics
import sys

import igraph

LINKS = 2


def overlay(peers: int) -> igraph.Graph:
    """Each new peer chooses two neighbours, in proportion to their degrees."""
    return igraph.Graph.Barabasi(peers, LINKS, outpref=True, zero_appeal=0)


def tested_fit(graph: igraph.Graph, samples: int) -> igraph.FittedPowerLaw:
    """igraph draws 1 / (2 * precision)^2 artificial samples, rounded down."""
    precision = 0.5 / math.sqrt(samples + 0.5)
    return igraph.power_law_fit(graph.degree(), method="discrete", p_precision=precision)


def main(task: str, *arguments: str) -> None:
    random.seed(1)
    if task == "write":
        overlay(int(arguments[1])).write_edgelist(arguments[0])
    elif task == "fit":
        graph = igraph.Graph.Read_Edgelist(arguments[0], directed=False)
        graph.simplify()  # dsim, too, merges repeated edges and leaves out loops.
        fit = tested_fit(graph, int(arguments[1]))
        print(json.dumps({"alpha": fit.alpha, "xmin": fit.xmin}))
    else:
        overlays, peers, samples = map(int, arguments)
        alphas = [tested_fit(overlay(peers), samples).alpha for _ in range(overlays)]
        print(json.dumps({"overlays": [{"alphaMedian": statistics.median(alphas)}]}))


if __name__ == "__main__":
    main(*sys.argv[1:])
