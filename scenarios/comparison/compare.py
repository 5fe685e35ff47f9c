#!/usr/bin/python3
"""Times the same work in dsim and in SimGrid and SimPy, or in igraph. The method is in ../docs/performance.md."""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
NEEDS = (
    "The comparison needs a built dsim, and Debian's g++, libsimgrid-dev, libboost-dev and python3-simpy3."
    " With --igraph, it needs only the package igraph, and with --gossip only SimPy."
)
MESSAGES = 200_000
GOSSIP_PEERS = 100
# The programs draw different overlays, so their numbers of messages agree only roughly.
TRAFFIC_TOLERANCE = 0.05

# The size is the same as in election.yaml.
# Each running node asks all higher nodes, the running ones answer, and the winner tells all others.
NODES = 16
ELECTION_MESSAGES = NODES * (NODES - 1) // 2 + (NODES - 1) * (NODES - 2) // 2 + NODES - 1

# What igraph writes, into which file, and for how many peers. Each peer adds two edges.
GRAPHS = [
    ("a million edges in GML", "graph.gml", 500_000),
    ("a million edges in GraphML", "graph.graphml", 500_000),
    ("a million edges between names", "names.ncol", 500_000),
    ("ten million numbered edges", "edges.txt", 5_000_000),
    ("a million numbered edges", "edges.txt", 500_000),
]

OVERLAYS = 5
PEERS = 100_000
SAMPLES = 100

Command = list[object]


class Sample(NamedTuple):
    messages: int
    time: float


def call(command: Command) -> str:
    words = [str(word) for word in command]
    try:
        return subprocess.run(words, capture_output=True, text=True, check=True).stdout
    except subprocess.CalledProcessError as error:
        sys.exit(f"{' '.join(words)} failed:\n{error.stdout}{error.stderr}\n{NEEDS}")
    except OSError as error:
        sys.exit(f"{error}\n{NEEDS}")


def microseconds_per_message(command: Command) -> Sample:
    messages, seconds = call(command).split()
    return Sample(int(messages), 1e6 * float(seconds) / int(messages))


def seconds_of_command(command: Command) -> Sample:
    start = time.perf_counter()
    output = call(command)
    seconds = time.perf_counter() - start
    messages = json.loads(output)["metrics"]["messages.sent"] if "--json" in command else output.split()[0]
    return Sample(int(messages), seconds)


def compare(
    title: str, commands: list[Command], measure: Callable[[Command], Sample], messages: int, rounds: int
) -> None:
    """Runs the commands in turns, checks that each sends the expected messages, and prints a row of median times."""
    times: list[list[float]] = [[] for _ in commands]
    for _ in range(rounds):
        for command, own_times in zip(commands, times):
            sample = measure(command)
            if sample.messages != messages:
                sys.exit(f"{' '.join(map(str, command))} sent {sample.messages} messages instead of {messages}.")
            own_times.append(sample.time)
    print(f"| {title} | {messages:,} |", *(f"{statistics.median(each):.2f} |" for each in times), flush=True)


def output_and_seconds(command: Command) -> tuple[str, float]:
    """The output of a command, and the processor time of its whole process."""
    before = os.times()
    output = call(command)
    after = os.times()
    return output, after.children_user + after.children_system - before.children_user - before.children_system


def compare_gossip(launcher: Path, rounds: int) -> None:
    """Runs the gossip lab in SimPy and in dsim in turns, checks that the traffic is alike, and prints median times."""
    runs: dict[str, Command] = {
        name: [launcher, "run", what, "--nodes", GOSSIP_PEERS]
        for name, what in [("Gossip.java", HERE / "Gossip.java"), ("gossip", "gossip")]
    }
    # These calls also compile the Java file.
    sent = {name: json.loads(call([*run, "--json"]))["metrics"]["messages.sent"] for name, run in runs.items()}
    times: dict[str, list[tuple[float, float, float]]] = {name: [] for name in runs}
    for _ in range(rounds):
        output, peer_seconds = output_and_seconds([sys.executable, HERE / "gossip_on_simpy.py", GOSSIP_PEERS])
        for name, run in runs.items():
            if abs(sent[name] / int(output) - 1) > TRAFFIC_TOLERANCE:
                sys.exit(f"dsim run {name} sent {sent[name]} messages, but SimPy sent {int(output)}.")
            _, seconds = output_and_seconds(run)
            times[name].append((seconds, peer_seconds, seconds / peer_seconds))
    print("| dsim run | messages | dsim, seconds | SimPy, seconds | ratio |\n| --- | --- | --- | --- | --- |")
    for name, rows in times.items():
        print(f"| {name} | {sent[name]:,} |", *(f"{statistics.median(column):.2f} |" for column in zip(*rows)))


def alpha_and_seconds(command: Command) -> tuple[float, float]:
    """The exponent that a command prints, and the processor time of its whole process."""
    output, seconds = output_and_seconds(command)
    result = json.loads(output)
    return result["alpha"] if "xmin" in result else result["overlays"][0]["alphaMedian"], seconds


def compare_fits(title: str, dsim: Command, igraph: Command, tolerance: float, rounds: int) -> None:
    """Runs the commands in turns, checks that their exponents agree, and prints a row of median times."""
    times = []
    for _ in range(rounds):
        (alpha, seconds), (peer_alpha, peer_seconds) = alpha_and_seconds(dsim), alpha_and_seconds(igraph)
        if abs(alpha - peer_alpha) > tolerance:
            sys.exit(f"{title}: dsim finds the exponent {alpha}, but igraph finds {peer_alpha}.")
        times.append((seconds, peer_seconds, seconds / peer_seconds))
    print(f"| {title} |", *(f"{statistics.median(column):.2f} |" for column in zip(*times)), flush=True)


def compare_with_igraph(launcher: Path, rounds: int) -> None:
    igraph: Command = [sys.executable, HERE / "on_igraph.py"]
    print("| task | dsim, seconds | igraph, seconds | ratio |\n| --- | --- | --- | --- |")
    for title, file, peers in GRAPHS:
        call([*igraph, "write", file, peers])
        # igraph cannot skip the test of the fit, so both sides draw one sample.
        fit: Command = [launcher, "measure", "powerlaw", file, "--edges", "--bootstrap", 1, "--json"]
        compare_fits(f"read and fit {title}", fit, [*igraph, "fit", file, 1], 0.001, rounds)
        Path(file).unlink()

    # The two sides draw different overlays, so their exponents agree only roughly.
    study: Command = [launcher, "measure", "alpha", "--rules", "preferential", "--attractiveness", 0, "--json"]
    study += ["--sizes", PEERS, "--seeds", f"1..{OVERLAYS}", "--bootstrap", SAMPLES]
    title = f"build and test {OVERLAYS} overlays of {PEERS:,} peers"
    compare_fits(title, study, [*igraph, "study", OVERLAYS, PEERS, SAMPLES], 0.15, rounds)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, epilog=NEEDS)
    parser.add_argument("--dsim", type=Path, default=HERE.parent / "target", help="the folder with dsim and dsim.jar")
    parser.add_argument("--rounds", type=int, default=5, help="how often each program is measured (default: 5)")
    task = parser.add_mutually_exclusive_group()
    task.add_argument("--igraph", action="store_true", help="compare fits of power laws, instead of simulations")
    task.add_argument("--gossip", action="store_true", help="compare the gossip lab, instead of bare messages")
    options = parser.parse_args()
    if options.rounds < 1:
        parser.error("--rounds must be at least 1")
    launcher, jar = options.dsim.resolve() / "dsim", options.dsim.resolve() / "dsim.jar"

    with tempfile.TemporaryDirectory() as build:
        os.chdir(build)  # dsim saves its runs in the working directory.
        call([launcher, "--version"])  # The first call prepares an archive of classes.
        if options.igraph:
            compare_with_igraph(launcher, options.rounds)
            return
        if options.gossip:
            compare_gossip(launcher, options.rounds)
            return
        call(["javac", "-proc:none", "-cp", jar, "-d", build, HERE / "OnDsim.java"])
        dsim: Command = ["java", "-XX:+UseSerialGC", "-Xmn64m", "-cp", f"{jar}:{build}", "OnDsim"]
        call(["g++", "-std=c++17", "-O2", "-o", f"{build}/on_simgrid", HERE / "on_simgrid.cpp", "-lsimgrid"])
        peers: list[Command] = [[f"{build}/on_simgrid"], [sys.executable, HERE / "on_simpy.py"]]

        print("| task | messages | dsim | SimGrid | SimPy |\n| --- | --- | --- | --- | --- |")
        for clients in (10, 1000):
            sizes = [clients, MESSAGES // 2 // clients]
            commands = [[*dsim, *sizes], *([*peer, "requests", *sizes] for peer in peers)]
            title = f"{clients:,} clients, µs per message"
            compare(title, commands, microseconds_per_message, MESSAGES, options.rounds)
        run: Command = [launcher, "run", HERE / "election.yaml", "--json"]
        commands = [run, *([*peer, "election", NODES] for peer in peers)]
        compare("one election, seconds per command", commands, seconds_of_command, ELECTION_MESSAGES, options.rounds)


if __name__ == "__main__":
    main()
