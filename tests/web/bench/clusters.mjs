// Generates the benchmark's clusters from a seed.

/**
 * @typedef {{name: string, memoryMib: number, cores: number, reserveMib: number}} Host
 * @typedef {{name: string, memoryMib: number, vcpus: number, currentHosts: string[], antiAffinity?: string}} Vm
 * @typedef {{hosts: Host[], vms: Vm[]}} Inventory
 * @typedef {{name: string, platform: string, scheduler: string, tolerate: number, percentFull: number}} Setup
 * @typedef {keyof typeof SIZES} Size
 */

export const SIZES = { usual: { hosts: 16, vms: 800 }, large: { hosts: 96, vms: 8000 } };

/** Each restart scheduler, with a platform that has it. */
const SCHEDULERS = [
  ['any', 'vsphere-8'],
  ['proxmox-basic', 'proxmox-ve'],
  ['pacemaker-default', 'kvm-pacemaker'],
  ['xapi', 'xcp-ng'],
  ['proxmox-static', 'proxmox-ve'],
  ['pacemaker-balanced', 'kvm-pacemaker'],
  ['fewest-groups', 'hyper-v-2008-r2'],
  ['pacemaker-utilization', 'kvm-pacemaker'],
  ['proxmox-dynamic', 'proxmox-ve'],
  ['pacemaker-minimal', 'kvm-pacemaker'],
];

/** The setups of each scheduler. */
export const SETUPS = SCHEDULERS.map(([scheduler, platform]) =>
  [1, 2].flatMap((tolerate) =>
    [70, 95].map((percentFull) => ({ name: `${scheduler}-n${tolerate}-${percentFull}`, platform, scheduler, tolerate, percentFull })),
  ),
);

/** The GiB, the vCPUs and the percentage of the VMs of each size. Hyper-V 2008 R2 allows at most 64 GiB and 4 vCPUs. */
const VM_SIZES = [[2, 1, 10], [4, 1, 10], [4, 2, 20], [8, 2, 22], [8, 4, 12], [16, 4, 14], [24, 4, 4], [32, 4, 6], [64, 4, 2]];
const ANTI_AFFINITY_PAIRS = 6;
const RESERVE_MIB = 8192;

/**
 * Returns a Lehmer generator of numbers between 0 and 1.
 * @param {number} seed
 */
function randomNumbers(seed) {
  const modulus = 2 ** 31 - 1;
  let state = 1 + ((seed * 1_000_003) % (modulus - 1));
  return () => {
    state = (state * 48271) % modulus;
    return state / modulus;
  };
}

/**
 * Generates identical hosts whose VMs use the given share of the usable memory. The hosts' loads differ.
 * @param {{hosts: number, vms: number}} counts
 * @param {number} percentFull
 * @param {number} seed
 * @returns {Inventory}
 */
export function inventory(counts, percentFull, seed) {
  const random = randomNumbers(seed);
  const sizes = VM_SIZES.flatMap(([gib, vcpus, percent]) => Array.from({ length: percent }, () => ({ memoryMib: gib * 1024, vcpus })));
  const vms = Array.from({ length: counts.vms }, (_, index) => ({
    name: `vm${String(index + 1).padStart(4, '0')}`,
    ...sizes[Math.floor(random() * sizes.length)],
    currentHosts: [''],
    antiAffinity: index < 2 * ANTI_AFFINITY_PAIRS ? `pair${(index >> 1) + 1}` : undefined,
  }));
  const usedMib = vms.reduce((sum, vm) => sum + vm.memoryMib, 0);
  const memoryMib = Math.ceil(usedMib / counts.hosts / (percentFull / 100) / 1024) * 1024 + RESERVE_MIB;
  const hosts = Array.from({ length: counts.hosts }, (_, index) => ({
    name: `host${String(index + 1).padStart(2, '0')}`,
    memoryMib,
    cores: 64,
    reserveMib: RESERVE_MIB,
  }));

  const loads = hosts.map(({ name }) => ({ name, mib: 0, weight: percentFull + (random() - 0.5) * (100 - percentFull) }));
  const paired = vms.slice(0, 2 * ANTI_AFFINITY_PAIRS);
  const others = vms.slice(paired.length).sort((one, other) => other.memoryMib - one.memoryMib);
  for (const [index, vm] of [...paired, ...others].entries()) {
    const load = vm.antiAffinity
      ? loads[index % loads.length]
      : loads.reduce((least, next) => (next.mib / next.weight < least.mib / least.weight ? next : least));
    load.mib += vm.memoryMib;
    vm.currentHosts = [load.name];
  }
  return { hosts, vms };
}

/**
 * Returns a plan in an early file version, so that released builds can be the baseline.
 * @param {Setup} setup
 * @param {Inventory} inventory
 */
export function plan({ platform, scheduler, tolerate }, { hosts, vms }) {
  const policy = { tolerate, scheduler, vmOverheadMib: 0, memoryReservePercent: 0, antiAffinityIsHard: true };
  return { format: 'headroom-plan', version: 3, name: 'Benchmark', platform, hosts, vms, policy };
}
