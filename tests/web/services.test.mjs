// What people use: described on the page, and answered about in the view “Validate”.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessibilityProblems, launchBrowser, openPage, openView, servePage } from './harness.mjs';

test('a service is described where its button leads, and then its times are known', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'readiness');
  await page.getByRole('button', { name: 'Add a service' }).click();
  const name = page.getByLabel('Service name');
  await page.waitForFunction((field) => document.activeElement === field, await name.elementHandle());
  await name.fill('Shop');
  await page.getByLabel('Member VMs', { exact: true }).fill('web01');
  await page.getByLabel('Failover method').selectOption('load-balancer');
  await openView(page, 'readiness');
  const row = page.getByRole('row', { name: /^Shop/ }).first();
  await row.getByText('30, 1 needed').waitFor();
  assert.match(await row.innerText(), /no downtime/);
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.deepEqual(problems, []);
});

test('a finding leads to the field that says it', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const isFocused = async (field) =>
    page.waitForFunction((element) => document.activeElement === element, await field.elementHandle());
  await openView(page, 'readiness');
  await page.getByRole('button', { name: 'Go to field for P6' }).click();
  await isFocused(page.getByLabel('VM network ports per host'));
  // A service that is not there yet is added.
  await openView(page, 'readiness');
  await page.getByRole('button', { name: 'Go to field for S3' }).click();
  await isFocused(page.getByLabel('Application is monitored'));
  assert.deepEqual(problems, []);
});

test('what the plan does not say an administrator can', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openView(page, 'readiness');
  const row = page.getByRole('row', { name: /^S5 / });
  await row.getByRole('cell', { name: 'unanswered', exact: true }).first().waitFor();
  await row.getByRole('combobox').selectOption('in place');
  await row.getByText('passed').waitFor();
  assert.deepEqual(problems, []);
});
