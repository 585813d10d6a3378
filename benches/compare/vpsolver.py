"""How few bins hold these items? Asks VPSolver's arc-flow graph and HiGHS, for `headroom-bench packing`.

    pip install "setuptools<81" wheel && pip install --no-build-isolation pyvpsolver highspy

The argument is an instance in VPSolver's format. Printed are the fewest bins and the CPU seconds that the proof
took with one thread; nothing where a minute was not enough.
"""
import os
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

import highspy


def cpu_seconds():
    """Of this process and of those that it has waited for."""
    used = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(one.ru_utime + one.ru_stime for one in used)


# The programs of VPSolver stand beside this Python, which need not be on the PATH.
os.environ["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
start = cpu_seconds()
with tempfile.TemporaryDirectory() as folder:
    instance, graph, flow = (Path(folder, name) for name in ("instance.vbp", "graph.afg", "flow.mps"))
    instance.write_text(sys.argv[1])
    for command in (["vbp2afg", instance, graph], ["afg2mps", graph, flow]):
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    highs = highspy.Highs()
    for option, value in (("output_flag", False), ("threads", 1), ("time_limit", 60.0)):
        highs.setOptionValue(option, value)
    highs.readModel(str(flow))
    highs.run()
if highs.getModelStatus() == highspy.HighsModelStatus.kOptimal:
    print(round(highs.getInfo().objective_function_value), cpu_seconds() - start)
