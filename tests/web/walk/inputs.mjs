// Seeded random choices, and the inventories that the walk imports.

/** A generator that gives the same choices for the same seed (mulberry32). */
export function seeded(seed) {
  let state = seed;
  const next = () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
  return { next, chance: (share) => next() < share, pick: (items) => items[Math.floor(next() * items.length)] };
}

/** The tables of a cluster. There are few names, so that a later inventory often updates an earlier one. */
function cluster(random, name) {
  const hosts = Array.from({ length: random.pick([2, 3, 3, 4]) }, (_, index) => `${name}${index + 1}`);
  const memory = random.pick([96, 128, 256]);
  // More than twelve VMs have a search.
  const vms = Array.from({ length: random.pick([4, 14, 14, 16]) }, (_, index) => {
    const role = ['web', 'db', 'app'][index % 3];
    return [`${name}-${role}${index + 1}`, random.pick([4, 8, 8, 16, 48]), random.pick([1, 2, 4]), random.pick(hosts)];
  });
  return { hosts: hosts.map((host) => [host, memory, 32, 'Hyper-V 2022']), vms };
}

const HEADERS = { hosts: ['Host', 'Memory (GiB)', 'Cores', 'Hypervisor'], vms: ['VM', 'Memory (GiB)', 'vCPUs', 'Host'] };
const csv = (rows) => `${rows.map((row) => row.join(',')).join('\n')}\n`;

/** Files as `[name, text]`: the hosts, the VMs, both, or two clusters. */
export function inventory(random) {
  const kind = random.pick(['hosts', 'hosts', 'vms', 'vms', 'both', 'both', 'both', 'fleet', 'fleet']);
  const tables = kind in HEADERS ? [kind] : Object.keys(HEADERS);
  if (kind !== 'fleet') {
    const rows = cluster(random, random.pick(['hv', 'hv', 'node', 'lab']));
    return tables.map((table) => [`${table}.csv`, csv([HEADERS[table], ...rows[table]])]);
  }
  const clusters = ['east', 'west'].map((name) => [name, cluster(random, name)]);
  const rows = (table) => clusters.flatMap(([name, own]) => own[table].map((row) => [...row, name]));
  return tables.map((table) => [`all-${table}.csv`, csv([[...HEADERS[table], 'Cluster'], ...rows(table)])]);
}
