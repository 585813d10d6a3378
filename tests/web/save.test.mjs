// Checks that saving a plan depends on no analysis.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { launchBrowser, openPage, OPTIMIZED_ONLY, servePage } from './harness.mjs';

test('a plan is saved as a file while the code of all analyses is unavailable', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  served.refused = /^headroom_(shared|usual|views)/;
  const { page } = await openPage(await launchBrowser(t), served, { hash: '#/plan' });
  await page.getByLabel('Plan name').fill('Branch office');
  await page.waitForFunction(() => storedPlan()?.includes('Branch office'));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'Save as a file' }).click();
  const file = await download;
  assert.equal(file.suggestedFilename(), 'branch-office.headroom.json');
  assert.equal(JSON.parse(await readFile(await file.path(), 'utf8')).name, 'Branch office');
});
