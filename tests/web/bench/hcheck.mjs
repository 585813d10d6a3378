// Gives the same files to Ganeti's hcheck and to the CLI, and prints the CPU time of both.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inventory } from './clusters.mjs';
import { cli, folder, seed } from './environment.mjs';
import { timeCommand } from './processes.mjs';
import { formatSeconds, printTable } from './summary.mjs';

const CLUSTERS = [{ hosts: 8, vms: 100 }, { hosts: 32, vms: 512 }, { hosts: 64, vms: 2000 }];
const PERCENT_FULL = 70;
const TIMEOUT_SECONDS = 600;

/**
 * Returns a cluster in Ganeti's text format, with memory as the only limit.
 * @param {import('./clusters.mjs').Inventory} inventory
 */
function ganetiText({ hosts, vms }) {
  const nodes = hosts.map(({ name, memoryMib }) => {
    const usedMib = vms.reduce((sum, vm) => sum + (vm.currentHosts[0] === name ? vm.memoryMib : 0), 0);
    return `${name}|${memoryMib}|0|${memoryMib - usedMib}|99999999|99999999|4096|N|uuid|9999\n`;
  });
  const instances = vms.map((vm) => `${vm.name}|${vm.memoryMib}|0|1|running|Y|${vm.currentHosts[0]}||ext||1\n`);
  const policy = '|128,1,1024,1,1,1|128,1,1,0,0,1;1048576,512,1048576,16,8,12|ext|4.0|32.0\n';
  return ['group|uuid|preferred||\n', nodes.join(''), instances.join(''), '', `${policy}group${policy}`].join('\n');
}

/** @param {{hosts: number, vms: number}} counts */
function compare(counts) {
  const file = join(folder, `ganeti-${counts.hosts}x${counts.vms}.txt`);
  console.error(`Timing ${file}`);
  writeFileSync(file, ganetiText(inventory(counts, PERCENT_FULL, seed)));
  const theirs = timeCommand(['hcheck', '--text-data', file, '--no-simulation', '--machine-readable=yes'], TIMEOUT_SECONDS);
  assert.match(theirs.output ?? `${theirs.error}`, /HCHECK_INIT_CLUSTER_GN1_FAIL=0\n/);
  const ours = timeCommand([cli, 'assess', '--require=1', file], TIMEOUT_SECONDS);
  assert.equal(ours.error, undefined);
  return [`${counts.hosts} × ${counts.vms}`, formatSeconds(theirs), formatSeconds(ours)];
}

if (spawnSync('hcheck', ['--version']).error) {
  console.log('Skipped: hcheck is not on the PATH.');
} else {
  mkdirSync(folder, { recursive: true });
  printTable('CPU seconds', [['Cluster', 'hcheck', 'Headroom'], ...CLUSTERS.map(compare)]);
}
