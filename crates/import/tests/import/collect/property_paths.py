"""Checks the property paths of a vSphere collector against the API types of pyvmomi.

Usage: property_paths.py govc|powercli SCRIPT_TEXT
Prints each path after "ok" or "unknown".
"""

import re
import sys
from collections.abc import Iterator
from typing import Any

from pyVmomi import VmomiSupport

# The values of govc's -type.
GOVC_TYPES = {
    "c": "ClusterComputeResource",
    "d": "Datacenter",
    "f": "Folder",
    "h": "HostSystem",
    "m": "VirtualMachine",
    "n": "Network",
    "s": "Datastore",
}
DEVICE = "vm.device.VirtualDevice"
# The API types that each variable of the PowerCLI script can hold.
VARIABLES = {
    "$cluster.ExtensionData": ["ClusterComputeResource"],
    "$datastore.ExtensionData": ["Datastore"],
    "$vm.ExtensionData": ["VirtualMachine"],
    "$vmHost.ExtensionData": ["HostSystem"],
    "$adapter": ["host.VirtualNic"],
    "$backing": [f"{DEVICE}.BackingInfo"],
    "$config": ["cluster.ConfigInfoEx"],
    "$Config": ["host.ConfigInfo"],
    "$device": [DEVICE],
    "$mounts": ["Datastore.HostMount"],
    "$Network": ["host.NetworkInfo"],
    "$summary": ["host.Summary"],
    "$switches": ["host.VirtualSwitch", "host.HostProxySwitch"],
    "$view": ["VirtualMachine"],
    "$vmotion": ["host.VirtualNicManager.NetConfig"],
    ")": [DEVICE, f"{DEVICE}.BackingInfo"],
}
# The item of a pipeline can be any of these.
VARIABLES["$_"] = [name for names in VARIABLES.values() for name in names]
VARIABLES["$_"] += ["host.PhysicalNic", "option.OptionValue"]
# The objects and members of PowerCLI, PowerShell and the script itself.
NOT_IN_API = re.compile(
    r"\$(Object|cluster|datastore|gzip|inventory|link|bytes|network|packed|rule|vm|vmHost)\."
    r"|\$_\.datastores$|\$vmotion\.Count$|\)\.(Count|Host|Name|Replace|Sum|TrimEnd)$"
)
DATA_TYPES = [VmomiSupport.GetVmodlType(name) for name in list(VmomiSupport._dataDefMap)]


def has_path(owner: Any, path: list[str], *, in_powercli: bool) -> bool:
    """PowerCLI ignores case, and reaches the items of lists and the properties of subtypes."""
    if not path:
        return True
    subtypes = [other for other in DATA_TYPES if in_powercli and issubclass(other, owner)]
    for candidate in [owner, *subtypes]:
        for info in getattr(candidate, "_GetPropertyList", list)():
            if info.name == path[0] or (in_powercli and info.name.lower() == path[0].lower()):
                inner = getattr(info.type, "Item", info.type) if in_powercli else info.type
                if issubclass(inner, VmomiSupport.ManagedObject):
                    return path[1:] in ([], ["Value"])
                if has_path(inner, path[1:], in_powercli=in_powercli):
                    return True
    return False


def govc_paths(script: str) -> Iterator[tuple[list[str], str]]:
    calls = r"collect (?:-json -type )?(\w) (?:/ )?([\w. ]+)"
    for letter, paths in re.findall(calls, script.replace("\\\n", "")):
        for path in paths.split():
            yield [GOVC_TYPES[letter]], path


def powercli_paths(script: str) -> Iterator[tuple[list[str], str]]:
    for root, path in re.findall(r"(\$\w+(?:\.ExtensionData)?|\))\.([\w.]+)", script):
        if root.endswith("ExtensionData") or not NOT_IN_API.match(f"{root}.{path}"):
            yield VARIABLES[root], path


def main(tool: str, script: str) -> None:
    in_powercli = tool == "powercli"
    for names, path in powercli_paths(script) if in_powercli else govc_paths(script):
        owners = (VmomiSupport.GetVmodlType(f"vim.{name}") for name in names)
        exists = any(has_path(owner, path.split("."), in_powercli=in_powercli) for owner in owners)
        print("ok" if exists else "unknown", path)


if __name__ == "__main__":
    main(*sys.argv[1:])
