// Checks that saving a plan depends on no analysis.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { chooseFromMenu, launchBrowser, openPage, OPTIMIZED_ONLY, servePage, settled } from './harness.mjs';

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

test('a plan is saved as a file while no worker responds', async (t) => {
  const { page } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/plan' });
  await settled(page);
  await page.evaluate(() => { Worker.prototype.postMessage = () => {}; });
  await page.getByLabel('Plan name').fill('Branch office');
  const [file] = await Promise.all([page.waitForEvent('download'), chooseFromMenu(page, 'Save as a file')]);
  assert.equal(JSON.parse(await readFile(await file.path(), 'utf8')).name, 'Branch office');
  assert.ok(!(await page.evaluate(() => storedPlan()))?.includes('Branch office'), 'a worker has responded');
});
