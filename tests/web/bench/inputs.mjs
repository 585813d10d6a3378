// Writes the input files of a cluster.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { workbook } from '../workbook.mjs';
import { inventory, plan, SIZES } from './clusters.mjs';

/**
 * @typedef {import('./clusters.mjs').Inventory} Inventory
 * @typedef {(string | number)[][]} Table
 */

/** @param {Table} table */
const csv = (table) => table.map((row) => `${row.join(',')}\n`).join('');

/** @param {Inventory['hosts']} hosts */
const hostList = (hosts) => csv([['Host', 'Memory (GiB)', 'Cores'], ...hosts.map((host) => [host.name, host.memoryMib / 1024, host.cores])]);

/** @param {Inventory['vms']} vms */
const vmList = (vms) =>
  csv([['VM', 'Memory (GiB)', 'vCPUs', 'Host'], ...vms.map((vm) => [vm.name, vm.memoryMib / 1024, vm.vcpus, vm.currentHosts[0]])]);

/**
 * Returns the VMs of a later export, in which 1% were replaced and another 1% have grown.
 * @param {Inventory['vms']} vms
 */
const changed = (vms) =>
  vms.map((vm, index) => {
    if (index % 100 === 50) return { ...vm, name: `new-${vm.name}` };
    return index % 100 === 75 && vm.memoryMib < 65536 ? { ...vm, memoryMib: vm.memoryMib + 2048 } : vm;
  });

/**
 * @param {Inventory} inventory
 * @returns {Record<string, Table>}
 */
function rvtoolsSheets({ hosts, vms }) {
  const unread = Array.from({ length: 30 }, (_, index) => `Custom attribute ${index + 1}`);
  return {
    vInfo: [
      ['VM', 'Powerstate', 'Template', 'Config status', 'CPUs', 'Memory', ...unread, 'Provisioned MiB', 'In Use MiB', 'Datacenter', 'Cluster', 'Host', 'VM ID'],
      ...vms.map((vm) => [vm.name, 'poweredOn', 'False', 'green', vm.vcpus, vm.memoryMib, ...unread, 102400, 51200, 'Main', 'Benchmark', vm.currentHosts[0], vm.name]),
    ],
    vMemory: [
      ['VM', 'Powerstate', 'Size MiB', 'Overhead', 'Consumed', 'Reservation', 'VM ID'],
      ...vms.map((vm) => [vm.name, 'poweredOn', vm.memoryMib, 60, vm.memoryMib / 2, 0, vm.name]),
    ],
    vHost: [
      ['Host', 'Datacenter', 'Cluster', 'in Maintenance Mode', 'Speed', '# CPU', 'Cores per CPU', '# Cores', '# Memory'],
      ...hosts.map((host) => [host.name, 'Main', 'Benchmark', 'False', 2600, 2, host.cores / 2, host.cores, host.memoryMib]),
    ],
  };
}

/**
 * Returns a cluster with a function that writes one of its files and returns the path.
 * @param {string} parent the folder of all inputs
 * @param {import('./clusters.mjs').Setup} setup
 * @param {import('./clusters.mjs').Size} size
 * @param {number} seed
 */
export function cluster(parent, setup, size, seed) {
  const name = `${size}-${setup.name}`;
  const { hosts, vms } = inventory(SIZES[size], setup.percentFull, seed);
  const contents = {
    'plan.json': () => JSON.stringify(plan(setup, { hosts, vms })),
    'hosts.csv': () => hostList(hosts),
    'vms.csv': () => vmList(vms),
    'later-vms.csv': () => vmList(changed(vms)),
    'rvtools.xlsx': () => workbook(rvtoolsSheets({ hosts, vms })),
    'RVTools_tabvInfo.csv': () => csv(rvtoolsSheets({ hosts, vms }).vInfo),
    'RVTools_tabvHost.csv': () => csv(rvtoolsSheets({ hosts, vms }).vHost),
  };
  /** @param {keyof typeof contents} file */
  const write = (file) => {
    const path = join(parent, name, file);
    mkdirSync(join(parent, name), { recursive: true });
    writeFileSync(path, contents[file]());
    return path;
  };
  return { name, setup, size, write };
}

/** @typedef {ReturnType<typeof cluster>} Cluster */
