#!/usr/bin/env python3
"""Does a placement exist that survives every k failures? Asks CP-SAT and Headroom, and says how long both take.

    pip install ortools
    cargo build --release --package headroom-bench
    python3 benches/compare/verdicts.py [--seconds 60] [--threads 2] placement/*.json

A case: `hosts` [{mem, cpu}], `vms` [{mem, cpu, anti_affinity_group?, allowed_hosts?}], `failures`, and `mode`
(restart-only unless it says reshuffle). Equal VMs are one type, and k hosts that can stand in for all others stay
empty, so CP-SAT's model is as small as can be. The seconds of both are those from the question to the verdict:
neither starting a program nor writing the question down counts.
"""
import argparse
import json
import statistics
import subprocess
import time
from collections import Counter, defaultdict
from itertools import combinations
from pathlib import Path

from ortools.sat.python import cp_model

WORDS = {cp_model.OPTIMAL: "possible", cp_model.FEASIBLE: "possible", cp_model.INFEASIBLE: "impossible"}


class Case:
    def __init__(self, case):
        self.vms, self.failures, self.may_move = case["vms"], case["failures"], case.get("mode") == "reshuffle"
        self.rooms = [(host["mem"], host["cpu"]) for host in case["hosts"]]
        self.hosts = set(range(len(self.rooms)))
        self.types = Counter(
            (vm["mem"], vm["cpu"], vm.get("anti_affinity_group"), frozenset(vm.get("allowed_hosts") or self.hosts))
            for vm in case["vms"]
        )
        owners = {allowed for *_, allowed in self.types}
        self.kinds = [(room, tuple(host in own for own in owners)) for host, room in enumerate(self.rooms)]

    def stands_in(self, one, other):
        """Whether a host can take whatever another one runs."""
        (room, owners), (its_room, its_owners) = self.kinds[one], self.kinds[other]
        return all(mine >= its for mine, its in zip(room + owners, its_room + its_owners))

    def spares(self):
        """k hosts that can stand in for all others; `None`: there are none."""
        order = sorted(self.hosts, key=self.kinds.__getitem__, reverse=True)
        spares, others = order[: self.failures], order[self.failures :]
        return spares if all(self.stands_in(one, other) for one in spares for other in others) else None

    def losses(self):
        """Every k hosts; of those that are alike only one set."""
        sets = combinations(self.hosts, self.failures)
        return list({tuple(sorted(self.kinds[host] for host in lost)): lost for lost in sets}.values())

    def plan(self):
        """The same question for Headroom."""
        policy = {"tolerate": self.failures, "vmOverheadMib": 0, "vcpusPerCore": 1, "antiAffinityIsHard": True}
        if self.may_move:
            policy["afterFailure"] = "rearrange"
        plan = {"format": "headroom-plan", "version": 1, "platform": "kvm-pacemaker", "policy": policy}
        plan["hosts"] = [
            {"name": f"h{at}x", "memoryMib": memory, "cores": cores, "reserveMib": 0}
            for at, (memory, cores) in enumerate(self.rooms)
        ]
        plan["vms"] = []
        for at, vm in enumerate(self.vms):
            group = {"name": f"v{at}x", "memoryMib": vm["mem"], "vcpus": vm["cpu"]}
            group["possibleOwners"] = [f"h{host}x" for host in vm.get("allowed_hosts") or []]
            if vm.get("anti_affinity_group") is not None:
                group["antiAffinity"] = str(vm["anti_affinity_group"])
            plan["vms"].append(group)
        return plan


def place(model, case, hosts, wanted, beside=None):
    """How many VMs of each type run on each of these hosts, beside those that run there already."""
    placed = {
        (kind, host): model.new_int_var(0, 1 if kind[2] is not None else count, "")
        for kind, count in case.types.items()
        for host in hosts & kind[3]
    }
    loads, groups = defaultdict(list), defaultdict(list)
    for (kind, host), count in [*placed.items(), *(beside or {}).items()]:
        if host in hosts:
            loads[host].append((kind, count))
            groups[kind[2], host].append(count)
    for host, load in loads.items():
        for dimension, room in enumerate(case.rooms[host]):
            model.add(sum(kind[dimension] * count for kind, count in load) <= room)
    for (group, _), members in groups.items():
        if group is not None:
            model.add_at_most_one(members)
    for kind in case.types:
        model.add(sum(placed[kind, host] for host in hosts & kind[3]) == wanted[kind])
    return placed


def models(case):
    """What has to be possible, each by itself."""
    spares = case.spares()
    if spares is not None or case.may_move:
        for lost in [spares] if spares is not None else case.losses():
            model = cp_model.CpModel()
            place(model, case, case.hosts - set(lost), case.types)
            yield model
        return
    model = cp_model.CpModel()
    homes = place(model, case, case.hosts, case.types)
    for lost in combinations(case.hosts, case.failures):
        restarting = {kind: sum(homes.get((kind, host), 0) for host in lost) for kind in case.types}
        place(model, case, case.hosts - set(lost), restarting, homes)
    yield model


def solved(case, seconds, threads):
    answers, used = ["possible"], 0.0
    for model in models(case):
        solver = cp_model.CpSolver()
        solver.parameters.num_workers = threads
        solver.parameters.max_time_in_seconds = max(seconds - used, 0.01)
        start = time.monotonic()
        answers.append(WORDS.get(solver.solve(model), "undecided"))
        used += time.monotonic() - start
    return next(word for word in ("impossible", "undecided", "possible") if word in answers), used


def planned(case, program):
    output = subprocess.run([program, "verdict"], input=json.dumps(case.plan()), stdout=subprocess.PIPE, text=True, check=True)
    word, seconds = output.stdout.split()
    return {"yes": "possible", "no": "impossible", "open": "undecided"}[word], float(seconds)


def main():
    arguments = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    arguments.add_argument("--bench", default="target/release/headroom-bench", help="the program")
    arguments.add_argument("--seconds", type=float, default=60.0, help="most for CP-SAT and a case")
    arguments.add_argument("--threads", type=int, default=2)
    arguments.add_argument("files", nargs="+", type=Path)
    asked = arguments.parse_args()
    ratios = []
    for path in asked.files:
        case = Case(json.loads(path.read_text(encoding="utf-8")))
        word, theirs = solved(case, asked.seconds, asked.threads)
        own, ours = planned(case, asked.bench)
        ratios.append(theirs / ours)
        print(f"{path.stem:24}{word:>12}{own:>12}{theirs:10.3f} s{ours:10.4f} s{ratios[-1]:10.1f}", flush=True)
        assert "undecided" in (word, own) or word == own, "One of the two is wrong."
    print(f"CP-SAT takes {statistics.median(ratios):.1f} times as long in the median, {min(ratios):.2f} at least.")


if __name__ == "__main__":
    main()
