#!/usr/bin/env python3
"""Does Headroom close what VPSolver closes, and how long do both take?

    pip install "setuptools<81" wheel && pip install --no-build-isolation pyvpsolver highspy
    python3 benches/compare/packing.py [--headroom target/native/headroom] [--budget long] [--draw 0]

36 instances of the literature's classes 2, 3 and 6 (docs/benchmarks.md): 40 and 60 items, two and three dimensions.
VPSolver's graph and HiGHS find the fewest bins. A bin is a host, and one more may fail: so Headroom has to find a
placement with one host more than that, and to refute one with as many. Seconds are those of the CPU, one thread.
"""
import argparse
import json
import os
import random
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

import highspy

# Of each class: the room of a bin, the smallest and the largest size.
CLASSES = {2: (1000, 1, 1000), 3: (1000, 200, 800), 6: (150, 20, 100)}


def instances(draw):
    for number, (room, least, most) in CLASSES.items():
        for dimensions in (2, 3):
            for count in (40, 60):
                for seed in range(3):
                    name = f"class {number}, d {dimensions}, n {count}, seed {draw + seed}"
                    chance = random.Random(name)
                    yield name, room, [[chance.randint(least, most) for _ in range(dimensions)] for _ in range(count)]


def cpu_seconds():
    """Of this process and of those that it has waited for."""
    used = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(one.ru_utime + one.ru_stime for one in used)


def fewest_bins(room, items, seconds):
    """What VPSolver and HiGHS prove; `None`: they took too long."""
    dimensions = len(items[0])
    rows = [str(dimensions), " ".join([str(room)] * dimensions), str(len(items))]
    rows += [" ".join(map(str, item)) + " 1" for item in items]
    with tempfile.TemporaryDirectory() as folder:
        instance, graph, flow = (Path(folder, name) for name in ("instance.vbp", "graph.afg", "flow.mps"))
        instance.write_text("\n".join([*rows, "BINARY{0};", "VTYPE{I};"]) + "\n")
        for command in (["vbp2afg", instance, graph], ["afg2mps", graph, flow]):
            subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        highs = highspy.Highs()
        for option, value in (("output_flag", False), ("threads", 1), ("time_limit", seconds)):
            highs.setOptionValue(option, value)
        highs.readModel(str(flow))
        highs.run()
    is_proved = highs.getModelStatus() == highspy.HighsModelStatus.kOptimal
    return round(highs.getInfo().objective_function_value) if is_proved else None


def verdict(program, room, items, hosts, budget):
    """Whether all items have room on that many hosts of which any one fails."""
    keys = ("memoryMib", "vcpus", "cpuReservationMhz")
    vms = [{"name": f"item{at}x", **dict(zip(keys, item))} for at, item in enumerate(items)]
    plan = {
        "format": "headroom-plan",
        "version": 1,
        "platform": "kvm-pacemaker",
        "hosts": [{"name": "bin1", "count": hosts, "memoryMib": room, "cores": room, "clockMhz": 1, "reserveMib": 0}],
        "vms": vms,
        "policy": {"tolerate": 1, "vmOverheadMib": 0, "vcpusPerCore": 1, "searchBudget": budget},
    }
    command = [program, "assess", "--json", "--failures", "1", "-"]
    output = subprocess.run(command, input=json.dumps(plan), capture_output=True, text=True).stdout
    return json.loads(output)["answers"]["placement"]["verdict"]


def main():
    arguments = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    arguments.add_argument("--headroom", default="headroom", help="the program")
    arguments.add_argument("--budget", default="long", choices=("short", "usual", "long"))
    arguments.add_argument("--draw", type=int, default=0, help="the first seed")
    arguments.add_argument("--seconds", type=float, default=60.0, help="most for HiGHS")
    asked = arguments.parse_args()
    # The programs of VPSolver stand beside this Python, which need not be on the PATH.
    os.environ["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    closed, number, ratios = 0, 0, []
    print(f"{'instance':34}{'bins':>5}{'one fewer':>12}{'as many':>12}{'VPSolver s':>12}{'Headroom s':>12}")
    for name, room, items in instances(asked.draw):
        start = cpu_seconds()
        bins = fewest_bins(room, items, asked.seconds)
        between = cpu_seconds()
        if bins is None:
            print(f"{name:34} VPSolver took too long")
            continue
        fewer, enough = (verdict(asked.headroom, room, items, hosts, asked.budget) for hosts in (bins, bins + 1))
        theirs, ours = between - start, cpu_seconds() - between
        number += 1
        closed += (fewer, enough) == ("impossible", "possible")
        ratios.append(ours / theirs)
        print(f"{name:34}{bins:5}{fewer:>12}{enough:>12}{theirs:12.3f}{ours:12.3f}", flush=True)
        if "possible" == fewer or enough == "impossible":
            sys.exit("One of the two is wrong.")
    print(f"Headroom closes {closed} of {number}, in {max(ratios):.1f} times VPSolver's time at most.")


if __name__ == "__main__":
    main()
