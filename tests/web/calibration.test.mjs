// Calibration from pasted logs, which are model-written.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openPage, openView, servePage, settled } from './harness.mjs';

const PLAN = {
  format: 'headroom-plan', version: 1, platform: 'hyper-v-2022',
  hosts: [{ name: 'hv1', count: 3, memoryMib: 262144, cores: 32 }],
  vms: [['erp', 40], ['mail', 32], ['files', 32]].map(([name, gib]) => ({ name, memoryMib: gib * 1024, vcpus: 4, currentHosts: ['hv1'] })),
};

/** Hyper-V's events for a migration that starts at this minute. */
function events(vm, minute, seconds) {
  const event = (offset, text) => {
    const time = new Date(Date.UTC(2026, 4, 18, 9, minute, offset)).toISOString().slice(11, 19);
    return `"5/18/2026 ${time} AM","The Virtual Machine Management service ${text} (VMID 7A)."\n`;
  };
  return event(0, `initiated the live migration of virtual machine '${vm}' to destination host 'hv2'`)
    + event(seconds, `successfully completed the live migration of virtual machine '${vm}' with a blackout time of 0.8 seconds`);
}

test('calibration learns only what a log shows', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(PLAN)) });
  await page.locator('[aria-label=Migration]').getByText('erp').first().waitFor();
  await openView(page, 'migration');
  await page.getByRole('button', { name: 'Calibrate from logs' }).click();
  const log = page.getByLabel('Paste a migration log');
  const [read, apply] = ['Read the log', 'Apply these values'].map((name) => page.getByRole('button', { name }));
  const [result, effect] = ['.calibrate-result', '.migration-effect'].map((selector) => page.locator(selector));

  await t.test('a drain at the speed of the plan changes nothing', async () => {
    await log.fill(events('mail', 0, 42) + events('files', 0, 42));
    await read.click();
    await result.getByText(/2 migrations shared the link.*The plan keeps its rate/).waitFor();
    assert.equal(await apply.count(), 0);
  });

  await t.test('a VM that the plan lacks is named, and takes a size', async () => {
    await log.fill([0, 10, 20].map((minute) => events('SQL07', minute, 200)).join(''));
    await read.click();
    await result.getByText('The VM SQL07 is not in this plan.').waitFor();
    await apply.click();
    await page.getByText('The cluster now uses the pause from the log.').waitFor();
    await read.click();
    await page.getByLabel('Memory of SQL07 in GiB').fill('96');
    await read.click();
    await result.getByText('with the assumed memory in use').waitFor();
    assert.equal(await page.getByLabel('Memory of SQL07 in GiB').inputValue(), '96');
  });

  await t.test('an edited log must be read again, and outlasts other edits', async () => {
    await log.fill(events('ERP', 0, 90));
    await apply.waitFor({ state: 'detached' });
    await page.locator('#estimate-link').fill('25');
    await page.getByText('This is a trial.').waitFor();
    assert.equal(await log.inputValue(), events('ERP', 0, 90));
    await openView(page, 'overview');
    await openView(page, 'migration');
    await page.getByRole('button', { name: 'Calibrate from logs' }).click();
    assert.equal(await log.inputValue(), events('ERP', 0, 90));
  });

  await t.test('a duration measures neither the memory in use nor another transport', async () => {
    const seconds = async () => {
      await settled(page);
      const [, number, unit] = /takes about ([\d.]+)\s(s|min)/.exec(await effect.textContent());
      return number * (unit === 'min' ? 60 : 1);
    };
    await read.click();
    await apply.click();
    await page.getByText('The cluster now uses the transfer rate from the log.').waitFor();
    await effect.getByText(/takes about (8\d|9\d)\ss|1\.[56]\smin/).waitFor();
    await effect.getByText("This assumes that the platform sends 92% of the VM's memory.").waitFor();
    const measured = await seconds();
    const before = await effect.textContent();
    await page.getByLabel('SMB Direct').check();
    await page.getByText('The measured throughput covers only').waitFor();
    await effect.filter({ hasNotText: before }).waitFor();
    assert.ok((await seconds()) < measured / 1.5);
  });
  assert.deepEqual(problems, []);
});
