// Are VMs moved in the map of the hosts by mouse and by keyboard, and is the effect said?
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { launchBrowser, openPage, openView, servePage } from './harness.mjs';

const notice = (page, text) => page.locator('.notice').getByText(text).waitFor();
const undo = (page) => page.locator('.notice').getByRole('button', { name: 'Undo' }).click();
const vmsOf = (page, host) => page.locator(`[data-host="${host}"] .hidden`).innerText();

test('the VM that the mouse points at is named, with its memory', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'hosts');
  const bar = await page.locator('[data-host="1"] > svg').boundingBox();
  const named = async (at) => {
    await page.mouse.move(bar.x + at, bar.y + 8);
    const vm = page.locator('.readout b').first();
    await vm.getByText(/^\S+, [\d.]+ GiB$/).waitFor();
    return vm.innerText();
  };
  const [first, other] = [await named(4), await named(bar.width / 3)];
  assert.notEqual(first, other);
  await page.mouse.move(bar.x + 4, bar.y - 60);
  await page.waitForFunction(() => !document.querySelector('.readout b'));
  assert.deepEqual(problems, []);
});

test('a VM is dragged to another host, and moved and pinned with the keyboard', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'hosts');
  const before = await vmsOf(page, 1);

  const from = await page.locator('[data-host="1"] > svg').boundingBox();
  const to = await page.locator('[data-host="3"] > svg').boundingBox();
  await page.mouse.move(from.x + 10, from.y + 8);
  await page.mouse.down();
  await page.mouse.move(to.x + 10, to.y + 8, { steps: 5 });
  await page.locator('.readout').getByText(/from hv01 to hv03\. Still safe: Any 1 of 12 hosts can fail/).waitFor();
  await page.mouse.up();
  await notice(page, /^Moved \w+ to hv03\. Still safe/);
  assert.equal(await page.getByText('Simulated:').count(), 0, 'dragging is no click');
  await page.waitForFunction((text) => document.querySelector('[data-host="1"] .hidden').textContent !== text, before);
  await undo(page);
  await page.waitForFunction((text) => document.querySelector('[data-host="1"] .hidden').textContent === text, before);

  await page.locator('[data-host="1"]').focus();
  await page.keyboard.press('m');
  await page.locator('.readout').getByText(/VM 1 of \d+ on hv01/).waitFor();
  await page.keyboard.press('ArrowRight');
  await page.locator('.readout').getByText(/VM 2 of \d+ on hv01/).waitFor();
  await page.keyboard.press('ArrowDown');
  await page.locator('.readout').getByText(/from hv01 to hv02/).waitFor();
  await page.keyboard.press('Enter');
  await notice(page, /^Moved \w+ to hv02/);
  await undo(page);

  await page.locator('[data-host="1"]').focus();
  await page.keyboard.press('m');
  await page.locator('.readout').getByText(/VM 1 of \d+ on hv01/).waitFor();
  await page.keyboard.press('p');
  await notice(page, /^Pinned \w+ to hv01\. Not safe after this change/);
  await page.locator('.strip').getByText('Not safe').waitFor();
  await undo(page);
  await page.locator('.strip').getByText('Any 1 of 12 hosts can fail').waitFor();
  assert.deepEqual(problems, []);
});
