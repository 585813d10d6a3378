// Model-written clusters for the tests and the screenshots.
import { plain } from './js-plans.mjs';
import { workbook } from './workbook.mjs';

/** An RVTools export of five hosts. Memory suffices in total, but sql-prod-01 fits on no other host. */
export function unsafeExport() {
  const hosts = [1, 2, 3, 4, 5].map((number) => `esx-0${number}.fra.example.com`);
  const vms = [['sql-prod-01', 192, 0], ['erp-db-02', 128, 2]];
  const sizes = [8, 16, 4, 32, 8, 16];
  for (const [host, total] of [208, 368, 248, 344, 324].entries()) {
    for (let left = total; left > 0; left -= vms.at(-1)[1]) {
      const name = `${['app', 'web', 'ci', 'file'][vms.length % 4]}-${String(vms.length).padStart(2, '0')}`;
      vms.push([name, Math.min(left, sizes[vms.length % sizes.length]), host]);
    }
  }
  const buffer = workbook({
    vInfo: [
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Cluster', 'Host'],
      ...vms.map(([name, gib, host]) => [name, 'poweredOn', gib > 32 ? 16 : 2, gib * 1024, 'fra-prod-01', hosts[host]]),
    ],
    vHost: [
      ['Host', 'Cluster', '# Cores', '# Memory', 'ESX Version'],
      ...hosts.map((host) => [host, 'fra-prod-01', 32, 524_288, 'VMware ESXi 8.0.2 build-22380479']),
    ],
  });
  return { name: 'fra-prod-01.xlsx', mimeType: 'application/octet-stream', buffer };
}

/** Imports `unsafeExport` and waits for its overview. */
export async function importUnsafeCluster(page) {
  await page.locator('.menu input[type=file]').setInputFiles(unsafeExport());
  await page.getByRole('dialog').locator('button.primary').click();
  await page.locator('output.verdict').getByText('sql-prod-01').waitFor();
}

/** A fleet file with one cluster for each kind of answer. */
export function sixClusters() {
  const cluster = (name, gib = 16) => ({ ...plain([64, 64, 64], [0, 1, 2, 0, 1, 2].map((host) => [gib, host])), version: 3, name });
  const [unprotected, tied, incomplete] = [cluster('Unprotected', 8), cluster('Tied'), cluster('Incomplete')];
  unprotected.policy.haEnabled = false;
  unprotected.platform = 'vsphere-8';
  tied.vms[0].possibleOwners = ['h0'];
  incomplete.importNotes = [{ check: 'inventory', result: 'unread', text: 'VM list: 2 rows could not be read.' }];
  const typed = {
    ...cluster('Typed'),
    hosts: [['small', 256], ['large', 384]].map(([name, gib]) => ({ name, count: 2, memoryMib: gib * 1024, cores: 32 })),
    vms: [[44, 4], [22, 16], [4, 64]].map(([count, gib]) => ({ name: `vm-${gib}g-01`, count, memoryMib: gib * 1024, vcpus: 2 })),
    policy: {},
  };
  const plans = [cluster('Roomy'), typed, unprotected, tied, cluster('Overloaded', 28), incomplete].map((plan) => JSON.stringify(plan));
  return { name: 'six.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify({ format: 'headroom-fleet', version: 1, plans })) };
}
