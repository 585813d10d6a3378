// Checks that the module that reads inventories has no solver, and that previews work without one.
import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { dist, launchBrowser, openPage, OPTIMIZED_ONLY, servePage } from './harness.mjs';

test('only a deferred part of the main module contains code of the solver', OPTIMIZED_ONLY, async () => {
  const names = await readdir(dist);
  // The locations of bounds checks name the source files of the code that was linked.
  const hasSolver = async (pattern) => (await readFile(join(dist, names.find((name) => pattern.test(name))))).includes('crates/solver/src/packing');
  assert.equal(await hasSolver(/^headroom_bg-.*\.wasm$/), false);
  const chunks = names.filter((name) => /^headroom_chunk.*\.wasm$/.test(name));
  assert.ok((await Promise.all(chunks.map((name) => hasSolver(new RegExp(`${name}$`))))).includes(true));
  assert.equal(await hasSolver(/^headroom_inventory_bg-.*\.wasm$/), false);
});

test("a preview compares vCenter's HA slots with those of the plan", async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const files = {
    'hosts.csv': 'Name,ConnectionState,PowerState,NumCpu,CpuTotalMhz,MemoryTotalGB,Parent\nk1,Connected,PoweredOn,24,60000,192,Prod\nk2,Connected,PoweredOn,24,60000,192,Prod\n',
    'vms.csv': 'Name,PowerState,NumCpu,MemoryGB,VMHost,Id\nora,PoweredOn,4,64,k1,VirtualMachine-vm-1\n',
    'cluster.json': JSON.stringify({ Name: 'Prod', HAEnabled: true, HAFailoverLevel: 1, HATotalSlots: 70, HAUsedSlots: 40, HASlotCpuMHz: 500, HASlotMemoryMb: 2048 }),
  };
  const chosen = Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) }));
  await page.locator('.menu input[type=file]').setInputFiles(chosen);
  await page.getByRole('dialog').getByText(/^Details/).click();
  const row = page.getByRole('dialog').getByRole('row').filter({ hasText: '70 slots' });
  const [cluster, , own] = (await row.innerText()).split('\t');
  assert.equal(cluster.trim(), 'Prod');
  assert.match(own, /\b1\b/);
  assert.deepEqual(problems, []);
});
