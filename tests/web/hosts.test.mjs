// The overview's failure card, simulated failures, the pair matrix, and moving VMs between hosts.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openDetails, openPage, openView, servePage, settled, verdictOf } from './harness.mjs';

const notice = (page, text) => page.locator('.notice').getByText(text).waitFor();
const undo = (page) => page.locator('.notice').getByRole('button', { name: 'Undo' }).click();
const host = (page, number) => page.locator(`[data-host="${number}"]`);
const barOf = (page, number) => host(page, number).locator('.plot').boundingBox();
const heading = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor();
const hashIs = (page, hash) => page.waitForFunction((expected) => location.hash.replace(/^#id=\w+&/, '#') === expected, hash);

/** Four hosts with 100 GiB each. `db` fits nowhere else, and Proxmox VE's scheduler overfills its host. */
function clusterAtRisk(platform) {
  const loads = [{ db: 70 }, { erp: 38 }, { app1: 20, app2: 16 }, { web1: 16, web2: 16, web3: 16 }];
  const name = (at) => `pve-0${at + 1}.lab.example`;
  return {
    format: 'headroom-plan',
    version: 3,
    name: 'At risk',
    platform,
    hosts: loads.map((_, at) => ({ name: name(at), memoryMib: 104 * 1024, reserveMib: 4 * 1024, cores: 16 })),
    vms: loads.flatMap((vms, at) =>
      Object.entries(vms).map(([vm, gib]) => ({ name: vm, memoryMib: gib * 1024, vcpus: 2, currentHosts: [name(at)] })),
    ),
  };
}

test('the overview draws the worst failure to scale', async (t) => {
  const context = await launchBrowser(t);
  await context.addInitScript((plan) => localStorage.setItem('headroom.plan.v1', plan), JSON.stringify(clusterAtRisk('hyper-v-2022')));
  const { page, problems } = await openPage(context, await servePage(t));
  const card = page.locator('#worst-failure');
  await heading(page, 'What happens if pve-01 fails');
  const closest = card.getByRole('listitem').filter({ hasText: /GiB short/ });
  assert.equal(await closest.locator('.load-name').innerText(), 'pve-03');
  const shortfall = await closest.locator('.load-value').innerText();
  assert.ok((await page.locator('.verdict-card').innerText()).includes(`pve-03, is ${shortfall}`), shortfall);
  const [track, misfit] = [await closest.locator('.load-track').boundingBox(), await closest.locator('.load-misfit').boundingBox()];
  assert.ok(Math.abs(misfit.width / track.width - 0.7) < 0.03, 'db takes 70 of 100 GiB');
  assert.ok(misfit.x + misfit.width > track.x + track.width, 'it crosses the limit');

  await card.getByRole('button', { name: 'pve-01: 1 VM does not fit', pressed: true }).waitFor();
  assert.deepEqual(problems, []);
});

test('the overview draws the predicted restarts of a scheduler that overcommits', async (t) => {
  const context = await launchBrowser(t);
  await context.addInitScript((plan) => localStorage.setItem('headroom.plan.v1', plan), JSON.stringify(clusterAtRisk('proxmox-ve')));
  const { page, problems } = await openPage(context, await servePage(t));
  const card = page.locator('#worst-failure');
  await page.locator('.verdict').getByText('If pve-01 fails, HA restarts db, but memory is overcommitted').waitFor();
  await page.locator('[data-check="restart"]').getByText('Overcommitted', { exact: true }).waitFor();
  await card.getByText('pve-02 is also at risk').waitFor();
  await card.getByRole('button', { name: /^pve-02: May overcommit/ }).click();
  await heading(page, 'What happens if pve-02 fails');
  await card.getByText('Its only VM restarts. This outcome is possible, not certain.').waitFor();
  await card.getByText(/^\d+ GiB over$/).waitFor();
  await card.getByRole('link', { name: 'Show why' }).click();
  await hashIs(page, '#/hosts&failed=2');
  const [fit, scheduler] = ['What would fit', 'What the scheduler would do'].map((name) => page.getByRole('group', { name }));
  await fit.getByText('All VMs fit').waitFor();
  await scheduler.getByText(/^\d+ GiB over$/).waitFor();
  assert.equal(await fit.getByText(/GiB over/).count(), 0);
  const [left, right] = [await fit.boundingBox(), await scheduler.boundingBox()];
  assert.ok(left.y === right.y && left.x + left.width <= right.x, 'side by side');
  assert.deepEqual(problems, []);
});

test('hosts fail by mouse, by keyboard and from the matrix, and the address follows', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/hosts' });
  await page.getByText('The cluster recovers in every case').waitFor();
  const before = await host(page, 10).boundingBox();
  await host(page, 10).click();
  await page.getByText(/All \d+ VMs from hv10 restart on \d+ other hosts/).waitFor();
  assert.equal(await host(page, 10).getAttribute('aria-pressed'), 'true');
  assert.equal(await page.getByText('Beyond the target').count(), 0);
  await host(page, 11).press('Enter');
  await heading(page, 'Simulated: hv10 and hv11 fail');
  await page.getByText(/3 of \d+ VMs from hv10 \+ hv11 cannot restart/).waitFor();
  await page.getByText('Beyond the target').waitFor();
  assert.match(await verdictOf(page).innerText(), /^Safe/);
  assert.deepEqual(await host(page, 10).boundingBox(), before);
  await hashIs(page, '#/hosts&failed=10,11');
  await openDetails(page.locator('details', { hasText: /Restart plan for \d+ VMs/ }));
  await page.getByRole('cell', { name: 'no host' }).first().waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);

  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => {
      globalThis.copied = text;
    };
  });
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.waitForFunction(() => globalThis.copied);
  assert.match(await page.evaluate(() => globalThis.copied), /#.+&\/hosts&failed=10,11$/);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Restore all hosts' }).click();
  await heading(page, 'Click a host to fail it');
  await hashIs(page, '#/hosts');

  await openView(page, 'failures');
  await page.getByRole('application', { name: /^Single and double host failures/ }).focus();
  for (let at = 0; at < 9; at += 1) await page.keyboard.press('ArrowDown');
  for (let at = 0; at < 10; at += 1) await page.keyboard.press('ArrowRight');
  await page.getByText(/hv10 \+ hv11: 3 VMs \(\d+ GiB\) cannot be placed/).waitFor();
  await page.keyboard.press('Enter');
  await page.getByText('Simulated: hv10 and hv11 fail, which is beyond the target.').waitFor();
  await page.getByRole('link', { name: 'hv10 + hv12' }).click();
  await heading(page, 'Simulated: hv10 and hv12 fail');
  assert.deepEqual(problems, []);
});

test('a VM is named under the pointer, dragged to another host, and moved and pinned with the keyboard', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/hosts' });
  await settled(page);
  const readout = (text) => page.locator('.readout').getByText(text).waitFor();
  const before = await host(page, 1).locator('.hidden').textContent();
  const isUnchanged = (expected) =>
    page.waitForFunction(
      ([text, same]) => (document.querySelector('[data-host="1"] .hidden').textContent === text) === same,
      [before, expected],
    );
  const [from, to] = [await barOf(page, 1), await barOf(page, 3)];

  const vm = page.locator('.readout b');
  await page.mouse.move(from.x + 4, from.y + 8);
  await vm.getByText(/^\S+, [\d.]+ GiB$/).waitFor();
  const first = await vm.innerText();
  await page.mouse.move(from.x + from.width / 3, from.y + 8);
  await vm.filter({ hasNotText: first }).waitFor();
  await page.mouse.move(from.x + 4, from.y - 60);
  await vm.waitFor({ state: 'detached' });

  await page.mouse.move(from.x + from.width / 3, from.y + 8);
  await page.mouse.down();
  await page.mouse.move(to.x + 10, to.y + 8, { steps: 5 });
  await readout(/from hv01 to hv03\. Still safe: Any 1 of 12 hosts can fail/);
  await page.mouse.up();
  await notice(page, /^Moved \w+ to hv03\. Still safe/);
  assert.equal(await page.getByText('Simulated:').count(), 0, 'a drag is not a click');
  await isUnchanged(false);
  await undo(page);
  await isUnchanged(true);

  await host(page, 1).press('m');
  await readout(/VM 1 of \d+ on hv01/);
  await page.keyboard.press('ArrowRight');
  await readout(/VM 2 of \d+ on hv01/);
  await page.keyboard.press('ArrowDown');
  await readout(/from hv01 to hv02/);
  await page.keyboard.press('Enter');
  await notice(page, /^Moved \w+ to hv02/);
  await isUnchanged(false);
  await undo(page);
  await isUnchanged(true);

  await host(page, 1).press('m');
  await readout(/VM 1 of \d+ on hv01/);
  await page.keyboard.press('p');
  await notice(page, /^Pinned \w+ to hv01\. Not safe after this change/);
  await verdictOf(page).getByText('Not safe').waitFor();
  await undo(page);
  await verdictOf(page).getByText('Safe', { exact: true }).waitFor();
  assert.deepEqual(problems, []);
});
