// What the vendors' rules say beside the proved answer: the cluster about which they differ most.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openDetails, openPage, openView, partOf, servePage } from './harness.mjs';

const topic = (page) => partOf(page, 'Vendor admission rules');

/** Opens the example of which every rule says something else, and the comparison. */
async function openExample(page) {
  await page.locator('summary', { hasText: /^Plan$/ }).click();
  await page.getByRole('button', { name: 'Other examples…' }).click();
  await page.getByRole('button', { name: 'Zero, one or two failures?' }).click();
  await page.getByText('Opened the example.').waitFor();
}

/** Steps to a number of failures that are to be survived. */
async function tolerate(page, failures) {
  const stepper = page.getByRole('group', { name: 'Failures to survive' });
  for (let wanted = Number(await stepper.locator('b').innerText()); wanted !== failures; wanted += Math.sign(failures - wanted)) {
    await stepper.getByRole('button', { name: wanted < failures ? 'One more failure' : 'One failure fewer' }).click();
    await stepper.getByText(String(wanted + Math.sign(failures - wanted)), { exact: true }).waitFor();
  }
}

const answered = (page, headline) => topic(page).getByText(headline).waitFor();

/** What each rule says: its answer, up to how many failures, what is proved, the judgement. */
async function verdicts(page) {
  const rows = await topic(page).locator('tr.has-more').evaluateAll((rows) =>
    rows.map((row) => [...row.cells].map((cell) => cell.textContent)));
  return Object.fromEntries(rows.map(([rule, ...cells]) => [rule, cells.join(' | ')]));
}

test('one cluster survives zero, one or two failures, depending on whom one asks', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openExample(page);
  await openView(page, 'rules');
  await answered(page, 'Proved: the cluster survives the failure of any 2 hosts');
  const two = await verdicts(page);
  assert.equal(two['SCVMM cluster reserve'], 'yes | 2 | yes | correct');
  assert.equal(two['VMM 2008 cluster reserve'], 'no | 1 | yes | too strict');
  assert.equal(two['vSphere HA slots'], 'no | 0 | yes | too strict');
  assert.equal(two['XenServer and XCP-ng HA planner'], 'yes | 2 | yes | correct');
  assert.equal(two['Windows Failover Clustering without SCVMM'], 'none | – | yes | no answer');

  await tolerate(page, 1);
  await answered(page, 'Proved: the cluster survives the failure of any 1 host.');
  const one = await verdicts(page);
  assert.equal(one['SCVMM cluster reserve'], 'yes | 2 | yes | correct');
  assert.equal(one['VMM 2008 cluster reserve'], 'yes | 1 | yes | correct');
  assert.equal(one['vSphere HA slots'], 'no | 0 | yes | too strict');

  await tolerate(page, 0);
  await answered(page, 'Proved: every VM has a host.');
  const none = await verdicts(page);
  assert.equal(none['vSphere HA slots'], 'yes | 0 | yes | correct');

  await tolerate(page, 3);
  await answered(page, 'Proved: the cluster does not always survive the failure of 3 hosts');
  const three = await verdicts(page);
  assert.equal(three['SCVMM cluster reserve'], 'no | 2 | no | correct');
  assert.ok(Object.values(three).every((row) => !row.endsWith('too strict')), JSON.stringify(three));
  assert.deepEqual(problems, []);
});

test('a click says why, step by step', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openExample(page);
  await openView(page, 'rules');
  await answered(page, 'Proved: the cluster survives the failure of any 2 hosts');
  const row = topic(page).locator('tr', { has: page.getByText('vSphere HA slots', { exact: true }) }).first();
  const why = row.locator('xpath=following-sibling::tr[1]');
  assert.equal(await why.locator('table').first().isVisible(), false);
  await openDetails(why);
  const text = await why.innerText();
  for (const part of [/Restarts: \S+ on /, /8 GiB/, /Assumptions: 1\. /, /a “yes” is reliable/, /Source: VMware/]) {
    assert.match(text, part);
  }
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('the comparison reads well on narrow screens and in the dark', async (t) => {
  const context = await launchBrowser(t, { viewport: { width: 360, height: 780 }, colorScheme: 'dark' });
  const { page, problems } = await openPage(context, await servePage(t));
  await openExample(page);
  await openView(page, 'rules');
  await answered(page, 'Proved: the cluster survives the failure of any 2 hosts');
  await openDetails(topic(page).locator('details', { has: page.getByText('Why it is too strict') }).first());
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(width <= 360, `${width} pixels wide`);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('another platform is shown beside the present one, with the facts that make the difference', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'rules');
  const platforms = partOf(page, 'Other platforms');
  await platforms.getByText(/platforms other than Hyper-V, Windows Server 2022, /).waitFor();
  const row = (name) => platforms.locator('tr', { has: page.getByRole('rowheader', { name, exact: true }) });
  assert.match(await row('Hyper-V, Windows Server 2008').innerText(), /none \(quick migration downtime /);
  const more = row('Hyper-V, Windows Server 2008').locator('xpath=following-sibling::tr[1]');
  await openDetails(more);
  assert.match(await more.innerText(), /vCPUs per VM\s+1,024\s+4 \(not verified\)/);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});
