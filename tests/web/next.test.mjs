// What next? What has to be bought and how long it lasts, answered when it is asked for.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, loadCore, openField, openPage, openView, servePage, viewOf } from './harness.mjs';

test('each view has an address, and Back leads from view to view without undoing anything', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page, problems } = await openPage(context, served);
  const hash = () => page.evaluate(() => location.hash);
  await openView(page, 'outage');
  await viewOf(page, 'outage').getByText('host patches and failures take').first().waitFor({ timeout: 30_000 });
  assert.equal(await hash(), '#/outage');
  await (await openField(page, 'plan-name')).fill('Renamed');
  await page.waitForURL(/#id=\w+&\/plan$/);
  const [id] = (await hash()).split('&');
  await page.goBack();
  await viewOf(page, 'outage').waitFor();
  await page.goBack();
  await viewOf(page, 'overview').waitFor();
  await page.waitForURL((url) => url.hash === `${id}&/overview`);
  assert.equal(await page.locator('.menu > summary').innerText(), 'Renamed');
  // Whoever opens the address sees the same.
  const other = (await openPage(context, served, { hash: '#/outage&failed=10,11' })).page;
  await viewOf(other, 'outage').getByText('In the worst host failure').first().waitFor({ timeout: 30_000 });
  await other.getByRole('button', { name: 'hv11', exact: true, pressed: true }).waitFor();
  // Letters lead to views as well.
  await page.locator('main').focus();
  await page.keyboard.press('g');
  await page.keyboard.press('m');
  await viewOf(page, 'migration').waitFor();
  assert.deepEqual(problems, []);
});

test('who goes back twice at once comes as far on a slow machine', async (t) => {
  const context = await launchBrowser(t);
  // A page that draws for long pauses before it writes its address, and is told late that somebody has
  // changed it: here both take longer.
  await context.addInitScript(() => {
    const later = globalThis.setTimeout;
    globalThis.setTimeout = (work, pause, ...others) => later(work, Math.max(pause ?? 0, 500), ...others);
    addEventListener('hashchange', (event) => {
      if (!event.isTrusted) return;
      event.stopImmediatePropagation();
      later(() => dispatchEvent(new Event('hashchange')), 900);
    });
  });
  const { page, problems } = await openPage(context, await servePage(t));
  const machine = await context.newCDPSession(page);
  await page.getByRole('link', { name: 'Failover Can I lose a host?' }).click();
  await page.waitForFunction(() => location.hash === '#/down');
  await page.getByRole('link', { name: 'Add VMs', exact: true }).click();
  await page.waitForFunction(() => location.hash === '#/add');
  await machine.send('Emulation.setCPUThrottlingRate', { rate: 8 });
  await page.goBack();
  await viewOf(page, 'hosts').waitFor();
  await page.goBack();
  await viewOf(page, 'overview').waitFor();
  assert.equal(await page.evaluate(() => location.hash), '#/overview');
  assert.deepEqual(problems, []);
});

test('Back keeps the edits of a shared plan', async (t) => {
  const core = await loadCore();
  const hosts = [{ name: 'h1', count: 3, memoryMib: 65_536, cores: 16 }];
  const link = core.encodeLink({ format: 'headroom-plan', version: 1, name: 'Sent', platform: 'proxmox-ve', hosts, vms: [{ name: 'v', memoryMib: 4_096, vcpus: 2 }] });
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: `#${link.replace('#', '')}` });
  const nameInAddress = async () => core.decodeLink((await page.evaluate(() => location.hash)).split('&')[0]).name;
  await page.getByRole('link', { name: 'Inventory Hosts, VMs and settings' }).click();
  await page.waitForFunction(() => location.hash.endsWith('/plan'));
  const before = await page.evaluate(() => location.hash);
  await page.locator('#plan-name').fill('Edited');
  await page.waitForFunction((before) => location.hash !== before, before);
  await page.goBack();
  await viewOf(page, 'overview').waitFor();
  assert.equal(await page.locator('.menu > summary').innerText(), 'Edited');
  // The browser restores the entry's old address, which the app replaces after it has drawn the view.
  for (let turn = 0; turn < 300 && (await nameInAddress()) !== 'Edited'; turn += 1) await page.waitForTimeout(100);
  assert.equal(await nameInAddress(), 'Edited');
  assert.deepEqual(problems, []);
});
