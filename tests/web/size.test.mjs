// How much does a visit transfer?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openField, openPage, openView, OPTIMIZED_ONLY, servePage, settled, sizes } from './harness.mjs';

/** Bytes before the start page is painted, compressed with brotli: the document, which holds its style and one script. */
const PAINTED = 35_000;
/** Bytes that somebody has loaded who has edited the plan. */
const EDITING = 2_300_000;

test(`the first paint takes at most ${PAINTED / 1000} KB, and who edits loads at most ${EDITING / 1000} KB`, OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  const { page } = await openPage(await launchBrowser(t), served);
  await page.waitForLoadState('networkidle');
  const files = await sizes();
  const transferred = () => {
    const names = new Set(served.requests.map((path) => path.split('/').pop() || 'index.html'));
    const each = [...names].map((name) => [name, files[name]?.brotli ?? assert.fail(`${name} is not in dist/`)]);
    return { each, total: each.reduce((sum, [, bytes]) => sum + bytes, 0) };
  };
  const check = (most) => {
    const { each, total } = transferred();
    t.diagnostic(`${total} bytes in ${each.length} files`);
    assert.ok(total <= most, `${total} bytes: ${each.map((entry) => entry.join(' ')).join(', ')}`);
    return each.map(([name]) => name);
  };
  const { brotli: painted } = files['index.html'];
  t.diagnostic(`${painted} bytes until the first paint`);
  assert.ok(painted <= PAINTED, `${painted} bytes`);
  assert.ok(!Object.keys(files).some((name) => name.endsWith('.css')), 'a style sheet of its own');
  await (await openField(page, 'plan-name')).fill('Edited');
  await page.waitForLoadState('networkidle');
  await page.waitForTimeout(1_000);
  const later = check(EDITING).filter((name) => /^headroom_(chunk_\d|ui|usual)-/.test(name));
  assert.ok(!served.requests.some((path) => path.includes('views')));
  const live = later.reduce((rest, name) => rest - files[name].brotli, transferred().total);
  t.diagnostic(`${live} bytes until the page is live`);
  assert.ok(live <= 690_000, `${live} bytes`);
  for (const view of ['failures', 'calculator', 'migration', 'maintenance', 'outage', 'growth', 'size', 'readiness', 'rules']) {
    await openView(page, view);
    await settled(page);
  }
  assert.deepEqual(served.requests.filter((path) => path.includes('inventory')), [], 'views need no other module');
});

test('the offline cache has every module', OPTIMIZED_ONLY, async (t) => {
  const served = await servePage(t);
  const { page } = await openPage(await launchBrowser(t, { serviceWorkers: 'allow' }), served, { hash: '' });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const files = await sizes();
  const names = new Set(served.requests.map((path) => path.split('/').pop() || 'index.html'));
  t.diagnostic(`${[...names].reduce((sum, name) => sum + files[name].brotli, 0)} bytes with the offline cache`);
  assert.deepEqual(Object.keys(files).filter((name) => name.endsWith('.wasm') && !names.has(name)), []);
});
