// Checks that `cargo xtask serve` shows a working app.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { launchBrowser, openPage, openView, repository, settled } from './harness.mjs';
import { rvtools } from './workbook.mjs';

/** Starts the development server on a free loopback port. It ends with the test. */
async function serve(t) {
  const [program, ...first] = process.env.XTASK ? [process.env.XTASK] : ['cargo', 'xtask'];
  const server = spawn(program, [...first, 'serve', '--port', '0'], { cwd: repository, stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => server.kill());
  const output = [];
  for await (const line of createInterface({ input: server.stdout })) {
    const [origin] = line.match(/http:\/\/127\.0\.0\.1:\d+/) ?? [];
    if (origin) return { origin, url: `${origin}/` };
    output.push(line);
  }
  assert.fail(`The server did not start:\n${output.join('\n')}`);
}

test('the development build imports a workbook and shows its verdict and a further view', async (t) => {
  const served = await serve(t);
  const { page, problems } = await openPage(await launchBrowser(t), served);
  await page.getByText(/Any 1 of 12 hosts/).first().waitFor();
  const workbook = { name: 'rvtools.xlsx', mimeType: 'application/octet-stream', buffer: rvtools(100, 12.5) };
  await page.locator('.menu input[type=file]').setInputFiles([workbook]);
  await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText(/of 3 hosts/).first().waitFor();
  await openView(page, 'maintenance');
  await settled(page);
  await page.getByText('Patching 3 hosts').first().waitFor();
  assert.deepEqual(problems, []);
});

test('the development build gives the three answers for the example inventory', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await serve(t));
  const files = ['hosts.csv', 'vms.csv'].map((name) => join(repository, 'examples/inventories', name));
  await page.locator('.menu input[type=file]').setInputFiles(files);
  await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click();
  await page.locator('.verdict').getByText(/If hv1 fails, db1 cannot restart/).first().waitFor();
  await page.locator('[aria-label=Migration]').getByText(/in total/).first().waitFor();
  await page.locator('[aria-label=Placement]').getByText('1 move').first().waitFor();
  assert.deepEqual(problems, []);
});
