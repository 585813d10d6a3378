// Checks the verdict's table of checks, its memory basis, and that a link preserves it.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { hideNames, launchBrowser, openPage, servePage, settled, verdictOf } from './harness.mjs';
import { plain } from './js-plans.mjs';

test('the checks show why capacity fails, and a button counts consumed memory instead', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const plan = {
    format: 'headroom-plan',
    version: 3,
    platform: 'vsphere-8',
    hosts: [{ name: 'esx1', count: 3, memoryMib: 131072, cores: 32 }],
    vms: [{ name: 'app1', count: 9, memoryMib: 32768, memoryInUseMib: 8192, vcpus: 2 }],
  };
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await verdictOf(page).getByText('Not safe').waitFor();
  await page.getByRole('link', { name: 'All checks', exact: true }).click();
  const checks = page.getByRole('region', { name: 'Checks' });
  await checks.getByRole('heading', { name: '1 check fails' }).waitFor();
  assert.equal(await checks.getByRole('listitem').count(), 8);
  const capacity = checks.locator('[data-check=capacity]');
  await capacity.getByText('By consumed memory, all VMs fit.').waitFor();
  await capacity.getByText('Fail', { exact: true }).waitFor();

  await checks.getByRole('button', { name: 'Count consumed memory' }).click();
  await capacity.getByText('Pass', { exact: true }).waitFor();
  assert.equal(await verdictOf(page).locator('.pill').textContent(), 'Safe');
  await checks.getByRole('button', { name: 'Count configured memory' }).waitFor();

  await checks.locator('[data-check=storage]').getByText('Set the storage type').click();
  await page.locator('#setting-storage-kind:focus').waitFor();
  assert.deepEqual(problems, []);
});

test('a link without names keeps a “Not safe” verdict', async (t) => {
  const [context, served] = [await launchBrowser(t), await servePage(t)];
  const { page, problems } = await openPage(context, served);
  // Only the current placement is unsafe: with both small VMs on one host, any host could fail.
  const plan = plain([64, 64, 64], [[48, 0], [24, 1], [24, 2]]);
  plan.vms[0].name = 'payroll';
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await page.locator('.verdict').getByText('payroll cannot restart').waitFor();
  await page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => {
      document.documentElement.dataset.copied = text;
    };
  });
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await hideNames(page);
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.getByText(/^Copied\./).waitFor();
  const { hash } = new URL((await page.locator('html').getAttribute('data-copied')) ?? '');

  const recipient = await openPage(await launchBrowser(t), served, { hash });
  await recipient.page.locator('.verdict').getByText('cannot restart').waitFor();
  assert.equal(await recipient.page.locator('.verdict .word').textContent(), 'Not safe');
  assert.doesNotMatch(await recipient.page.locator('body').innerText(), /payroll/);
  assert.deepEqual([...problems, ...recipient.problems], []);
});

/** Thirty small clusters on six platforms. Each has a misplaced VM, no HA, or a VM that is tied to its host. */
function clustersWithFixes() {
  const platforms = ['hyper-v-2022', 'vsphere-8', 'proxmox-ve', 'xcp-ng', 'kvm-pacemaker', 'nutanix-ahv'];
  const spread = (hosts, count) => plain(Array(hosts).fill(128), Array.from({ length: count }, (_, at) => [4 + (at % 3) * 4, at % hosts]));
  const tie = (plan) => ({ ...plan, vms: plan.vms.with(0, { ...plan.vms[0], possibleOwners: ['h0'] }) });
  const withoutHa = (plan) => ({ ...plan, policy: { ...plan.policy, haEnabled: false } });
  const misplaced = plain([128, 128, 128, 128], [[96, 0], [40, 1], [40, 2], [40, 3]]);
  const kinds = [misplaced, tie(spread(4, 12)), withoutHa(spread(3, 9)), withoutHa(misplaced), withoutHa(tie(spread(5, 20)))];
  return platforms.flatMap((platform) => kinds.map((plan, at) => ({ ...plan, version: 3, platform, name: `${platform}-${at}` })));
}

test('a verdict with a fix or a condition starts with its status, and has a median of at most 90 words beside its board and its choices', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const [card, words] = [page.locator('.verdict-card:not(.pending, .stale)'), []];
  for (const plan of clustersWithFixes()) {
    await page.locator('.menu input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
    await page.locator('.top').getByText(plan.name, { exact: true }).first().waitFor();
    await card.locator('.next-step-line, .choices').waitFor();
    await settled(page);
    const text = await card.innerText();
    assert.match(text, /^(Not safe|Unconfirmed)/, plan.name);
    const choices = await card.locator('.choices').allInnerTexts();
    assert.equal(await card.locator('button.primary').count() + choices.length, 1, plan.name);
    const count = (part) => part.match(/\S*[\p{L}\d]\S*/gu).length;
    words.push(count(text) - count([await card.locator('.verdict-picture').innerText(), ...choices].join(' ')));
  }
  words.sort((first, second) => first - second);
  t.diagnostic(`words: ${words}`);
  assert.ok((words[14] + words[15]) / 2 <= 90, `${words}`);
  assert.deepEqual(problems, []);
});
