// A failure on the overview's board, and the choice of a failure.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openPage, servePage, verdictOf } from './harness.mjs';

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
  await context.addInitScript((plan) => location.host && localStorage.setItem('headroom.plan.v1', plan), JSON.stringify(clusterAtRisk('hyper-v-2022')));
  const { page, problems } = await openPage(context, await servePage(t));
  const card = page.locator('#worst-failure');
  await card.getByRole('button', { name: 'Fail pve-01', pressed: true }).waitFor();
  const down = card.locator('.board-row.is-down');
  assert.equal(await down.locator('> :last-child').innerText(), '7 GiB short on pve-03');
  const [track, vm] = [await card.locator('.track').last().boundingBox(), await down.locator('.vm').boundingBox()];
  assert.ok(Math.abs(vm.width / track.width - 0.7) < 0.03, 'db takes 70 of 100 GiB');

  await card.getByRole('button', { name: 'Restore all hosts' }).click();
  await down.waitFor({ state: 'detached' });
  await card.getByRole('button', { name: 'Fail pve-04' }).press('Enter');
  await card.getByRole('button', { name: 'After the fix' }).click();
  await card.getByText('4 VMs restarted here.').waitFor();
  await card.getByRole('button', { name: 'Now', exact: true }).click();
  await card.getByText('3 VMs restarted here.').waitFor();
  assert.equal(await card.locator('.is-moved').count(), 3);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('the overview draws the predicted restarts of a scheduler that overcommits', async (t) => {
  const context = await launchBrowser(t);
  await context.addInitScript((plan) => location.host && localStorage.setItem('headroom.plan.v1', plan), JSON.stringify(clusterAtRisk('proxmox-ve')));
  const { page, problems } = await openPage(context, await servePage(t));
  const card = page.locator('#worst-failure');
  await page.locator('.verdict').getByText('If pve-01 fails, HA restarts db, but pve-02 is overcommitted by 8 GiB').waitFor();
  await page.locator('.next-step-line, .choices').waitFor();
  assert.equal(await page.locator('[data-check="restart"]').count(), 0, 'one cause has one line');
  await card.getByText('8 GiB over').waitFor();
  await card.getByRole('button', { name: 'Fail pve-02', pressed: false }).click();
  await card.getByText('If pve-02 fails').waitFor();
  await card.getByText('Its only VM restarts. Memory may be overcommitted.').waitFor();
  await card.getByText(/^\d+ GiB over$/).waitFor();
  await card.getByRole('link', { name: 'What to do' }).click();
  await hashIs(page, '#/down&failed=2');
  await page.getByRole('button', { name: 'pve-02', exact: true, pressed: true }).click();
  await page.getByRole('row', { name: /^pve-02 All VMs fit May overcommit/ }).waitFor();
  assert.deepEqual(problems, []);
});

test('a failure is chosen from the scenarios or by host, and the address follows', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/hosts' });
  await page.getByText('The cluster recovers in every case').waitFor();
  await page.getByRole('link', { name: 'hv10', exact: true }).click();
  await page.getByRole('button', { name: 'hv10', exact: true, pressed: true }).waitFor();
  await heading(page, 'Where are the VMs now?');

  await page.getByRole('button', { name: 'hv11', exact: true }).press('Enter');
  await hashIs(page, '#/down&failed=10,11');
  await page.locator('#answer .broken').waitFor();
  assert.match(await verdictOf(page).innerText(), /^Safe/);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});
