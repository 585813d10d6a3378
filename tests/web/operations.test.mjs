// The outage after a host failure and the yearly downtime.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openDetails, openPage, partOf, servePage, settled } from './harness.mjs';

test('the outage view has estimates, charts and the figures behind them', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t), { hash: '#/outage' });
  await settled(page);
  assert.match(await partOf(page, 'Last VM to restart').innerText(), /7\.3 min down\s+Likely range 3\.2–9\.2 min/);
  for (const [title, lane, sentence] of [
    ['Recovery by priority if hv01 fails', /High\s.*7\.3 min/s, /In the worst host failure, that of hv01, \d+ VMs recover within /],
    ['Yearly downtime per VM', /Live migration\s.*64 min/s, /host patches and failures take a VM down for .* availability/],
  ]) {
    const card = partOf(page, title);
    assert.match(await card.getByRole('application').innerText(), lane);
    await openDetails(card.locator('details').first());
    await card.getByText(sentence).waitFor();
    assert.ok((await card.getByRole('row').count()) > 3, title);
  }
  assert.deepEqual(problems, []);
});
