// The Vendor rules view, and the Storage view.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, chooseFromMenu, launchBrowser, openDetails, openField, openPage, openView, partOf, servePage } from './harness.mjs';

async function openExample(page, name) {
  await chooseFromMenu(page, 'Examples…');
  await page.getByRole('button', { name }).click();
  await page.getByText('Opened the example.').waitFor();
}

/** Opens the view, and returns each rule's answer, its most failures, the proved result and the assessment. */
async function assessments(page, headline) {
  await openView(page, 'rules');
  await page.getByText(headline).waitFor();
  const rows = await page.locator('tr.has-more').evaluateAll((rows) =>
    rows.map((row) => [...row.cells].map((cell) => cell.textContent)));
  return Object.fromEntries(rows.map(([rule, ...cells]) => [rule, cells.join(' | ')]));
}

async function tolerate(page, failures) {
  const field = await openField(page, 'setting-policy-tolerate');
  await field.fill(String(failures));
  await field.blur();
}

test('only the rules of the plan\'s platform are shown, each with its calculation', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openExample(page, 'Zero, one or two failures?');
  const two = await assessments(page, 'Proved for capacity only: the cluster survives the failure of any 2 hosts');
  assert.deepEqual(two, {
    'SCVMM cluster reserve': 'yes | 2 | yes | correct',
    'Windows Failover Clustering without SCVMM': 'none | – | yes | no answer',
  });

  const row = page.locator('tr.has-more', { has: page.getByText('SCVMM cluster reserve', { exact: true }) });
  const why = row.locator('xpath=following-sibling::tr[1]');
  assert.equal(await why.locator('table').first().isVisible(), false);
  await openDetails(why);
  const text = await why.innerText();
  for (const part of [/8 GiB/, /Assumptions: 1\. /, /a “yes” is reliable/, /Source: Microsoft/]) {
    assert.match(text, part);
  }

  // Each color has one word.
  const byFailures = page.locator('tr.has-more');
  const words = async (tone) => [...new Set(await byFailures.locator(`.status.${tone}`).allTextContents())];
  assert.deepEqual([await words('ok'), await words('tight')], [['correct'], []]);
  assert.deepEqual(await accessibilityProblems(page), []);

  await tolerate(page, 1);
  const one = await assessments(page, 'Proved for capacity only: the cluster survives the failure of any 1 host.');
  assert.equal(one['SCVMM cluster reserve'], 'yes | 2 | yes | correct');

  await tolerate(page, 0);
  const none = await assessments(page, 'Proved for capacity only: every VM has a host.');
  assert.equal(none['SCVMM cluster reserve'], 'yes | 2 | yes | correct');

  await tolerate(page, 3);
  const three = await assessments(page, 'Proved for capacity only: the cluster does not always survive the failure of 3 hosts');
  assert.equal(three['SCVMM cluster reserve'], 'no | 2 | no | correct');
  assert.ok(Object.values(three).every((row) => !row.endsWith('too strict')), JSON.stringify(three));
  assert.deepEqual(problems, []);
});

test('other platforms are compared on demand, and storage shows its utilization once it has a type', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/rules' });
  const platforms = partOf(page, 'Other platforms');
  await openDetails(platforms);
  await platforms.getByText(/platforms other than Hyper-V, Windows Server 2022, /).waitFor();
  const row = platforms.locator('tr', { has: page.getByRole('rowheader', { name: 'Hyper-V, Windows Server 2008', exact: true }) });
  assert.match(await row.innerText(), /none \(quick migration downtime /);
  const more = row.locator('xpath=following-sibling::tr[1]');
  await openDetails(more);
  assert.match(await more.innerText(), /vCPUs per VM\s+1,024\s+4 \(not verified\)/);
  assert.deepEqual(await accessibilityProblems(page), []);

  await openView(page, 'storage');
  assert.equal(await page.locator('#setting-storage-kind').inputValue(), '');
  assert.equal(await partOf(page, 'Storage capacity').count(), 0);
  await openExample(page, 'Three nodes with Ceph');
  await openView(page, 'storage');
  const capacity = partOf(page, 'Storage capacity');
  await capacity.getByText(/^\d+% of the usable space is in use$/).waitFor();
  await capacity.getByText('Too few hosts remain to rebuild all copies').waitFor();
  assert.deepEqual(problems, []);
});
