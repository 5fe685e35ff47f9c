"""Runs `write FILE PEERS`, `fit FILE SAMPLES` or `study OVERLAYS PEERS SAMPLES` in igraph.

The ending of a file chooses its format: `.txt` for numbered edges, `.ncol` for named edges, `.gml` or `.graphml`.
`fit` and `study` print the exponent as JSON, with the same field as dsim's `measure powerlaw` or `measure alpha`.
"""

import json
import math
import random
import statistics
import sys

# If Matplotlib is installed, igraph imports it, which takes longer than reading a million edges. None makes that import fail.
sys.modules["matplotlib"] = None  # type: ignore[assignment]

import igraph  # noqa: E402

LINKS = 2


def overlay(peers: int) -> igraph.Graph:
    """Each new peer chooses two neighbours, in proportion to their degrees."""
    return igraph.Graph.Barabasi(peers, LINKS, outpref=True, zero_appeal=0)


def tested_fit(graph: igraph.Graph, samples: int) -> igraph.FittedPowerLaw:
    """igraph draws 1 / (2 * precision)^2 artificial samples, rounded down."""
    precision = 0.5 / math.sqrt(samples + 0.5)
    return igraph.power_law_fit(graph.degree(), method="discrete", p_precision=precision)


def write(graph: igraph.Graph, file: str) -> None:
    if file.endswith(".ncol"):
        graph.vs["name"] = [f"peer{number}" for number in range(graph.vcount())]
        graph.write_ncol(file, weights=None)
    else:
        graph.write(file, format="edgelist" if file.endswith(".txt") else None)


def read(file: str) -> igraph.Graph:
    if file.endswith(".txt"):
        return igraph.Graph.Read_Edgelist(file, directed=False)
    if file.endswith(".ncol"):
        return igraph.Graph.Read_Ncol(file, directed=False)
    return igraph.Graph.Read(file)


def main(task: str, *arguments: str) -> None:
    random.seed(1)
    if task == "write":
        write(overlay(int(arguments[1])), arguments[0])
    elif task == "fit":
        graph = read(arguments[0])
        graph.simplify()  # dsim, too, merges repeated edges and leaves out loops.
        fit = tested_fit(graph, int(arguments[1]))
        print(json.dumps({"alpha": fit.alpha, "xmin": fit.xmin}))
    else:
        overlays, peers, samples = map(int, arguments)
        alphas = [tested_fit(overlay(peers), samples).alpha for _ in range(overlays)]
        print(json.dumps({"overlays": [{"alphaMedian": statistics.median(alphas)}]}))


if __name__ == "__main__":
    main(*sys.argv[1:])
