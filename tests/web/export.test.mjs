// What leaves the page: files, texts, pictures, paper. And a shared plan beside the user's own.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { inflateSync } from 'node:zlib';
import { accessibilityProblems, chooseFromMenu, launchBrowser, openPage, openView, servePage, settled, viewOf } from './harness.mjs';
import { plain } from './js-plans.mjs';
import { includeAppendices, inOneLine, pdfPages } from './paper.mjs';
import { rvtools } from './workbook.mjs';

async function openFile(page, plan) {
  const name = `${plan.name}.json`.replace(/[<>/]/g, '');
  await page.locator('input[type=file]').first().setInputFiles({ name, mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(plan)) });
  await page.getByText(`Opened “${name}”`).waitFor();
}

async function exports(page) {
  await chooseFromMenu(page, 'Export…');
  return page.getByRole('dialog', { name: 'Export' });
}

/** Saves with a button of the dialog: the file's name and bytes. */
async function saved(page, label) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('dialog').getByRole('button', { name: label, exact: true }).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

test('every kind of file is written when it is asked for', async (t) => {
  const served = await servePage(t);
  const { page, problems } = await openPage(await launchBrowser(t), served, { hash: '#/short' });
  await page.getByRole('button', { name: 'Export files…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Export' });
  await dialog.waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  const report = await saved(page, 'Save: Report, Markdown');
  assert.match(report.name, /-report\.md$/);
  assert.match(report.bytes.toString(), /^# Headroom: .*\n\n## Verdict\n\n.*Any 1 of 12 hosts can fail/);
  const plan = await saved(page, 'Save: Plan file, JSON');
  assert.equal(JSON.parse(plan.bytes).format, 'headroom-plan');
  const placement = await saved(page, 'Save: Proposed placement, CSV');
  assert.equal(placement.bytes.toString().split('\r\n').length, 122);
  const restarts = await saved(page, 'Save: VM restarts after each failure, CSV');
  assert.match(restarts.bytes.toString(), /^\ufeffLost,VM,Ran on,Runs on,What happens\r\n/);
  const moves = await saved(page, 'Save: Moves to the proposed placement, script');
  assert.match(moves.name, /-moves\.ps1$/);
  assert.match(moves.bytes.toString(), /^# Headroom, plan: /);
  const charts = ['host load', 'failures survived', 'live migrations', 'the maintenance window', 'the slowest host drain', 'recovery from a host failure', 'yearly downtime'];
  for (const chart of charts.map((of) => `Chart of ${of}`)) {
    const svg = await saved(page, `SVG: ${chart}, SVG or PNG`);
    assert.match(svg.name, /\.svg$/);
    assert.match(svg.bytes.toString(), /^<svg xmlns=/);
    const png = await saved(page, `PNG: ${chart}, SVG or PNG`);
    assert.match(png.name, /\.png$/);
    assert.equal(png.bytes.subarray(1, 4).toString(), 'PNG');
    const [width] = /width="(\d+)"/.exec(svg.bytes.toString()).slice(1).map(Number);
    assert.equal(png.bytes.readUInt32BE(16), width * 2);
    assert.ok(colours(png.bytes) > 8, 'the picture is drawn');
  }
  await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
  await dialog.getByRole('button', { name: 'Copy: Report, Markdown' }).click();
  await dialog.getByText(/^Copied\./).waitFor();
  assert.equal(await page.evaluate(() => globalThis.copied), report.bytes.toString());
  await dialog.getByRole('button', { name: 'Close' }).click();
  assert.equal(await page.getByRole('dialog').count(), 0);
  assert.deepEqual(problems, []);
});

/** How many different bytes the dots of a PNG have. */
function colours(png) {
  const parts = [];
  for (let at = 8; at < png.length; at += 12 + png.readUInt32BE(at)) {
    if (png.subarray(at + 4, at + 8).toString() === 'IDAT') parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)));
  }
  return new Set(inflateSync(Buffer.concat(parts))).size;
}

test('a plan with errors has a report of them, and no placement', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  await openFile(page, { format: 'headroom-plan', version: 1, name: 'No hosts', platform: 'proxmox-ve' });
  const dialog = await exports(page);
  await dialog.getByRole('button', { name: 'Save: Proposed placement, CSV' }).click();
  await dialog.getByText('There is nothing to export').waitFor();
  const report = await saved(page, 'Save: Report, Markdown');
  assert.equal(report.name, 'no-hosts-report.md');
  assert.match(report.bytes.toString(), /\| E1001 \| error \|/);
  assert.deepEqual(problems, []);
});

test('a shared plan is compared with the own one', async (t) => {
  const served = await servePage(t);
  const context = await launchBrowser(t);
  const { page, problems } = await openPage(context, served);
  const plan = plain([64, 64, 64], [[8, 0], [8, 1]]);
  await openFile(page, { ...plan, name: '<b>theirs</b>', policy: { ...plan.policy, tolerate: 2 } });
  await page.evaluate(() => { navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }; });
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.getByText(/^Copied\./).waitFor();
  const { hash } = new URL(await page.evaluate(() => globalThis.copied));
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByText('not available in this browser').waitFor();
  await openFile(page, { ...plan, name: 'mine' });
  await page.waitForFunction(() => storedPlan()?.includes('mine'));
  await page.evaluate((to) => { location.hash = to; }, hash);
  await page.getByRole('button', { name: 'Update my plan…' }).click();
  const changes = await viewOf(page, 'update').locator('.update-changes').innerText();
  assert.match(changes, /mine → <b>theirs<\/b>/);
  assert.match(changes, /Failures to tolerate\s+\w+ → 2/);
  await page.getByText('Is this the same cluster?').waitFor();
  assert.deepEqual(await accessibilityProblems(page), []);
  assert.equal(await page.locator('.menu > summary').innerText(), '<b>theirs</b>');
  assert.deepEqual(problems, []);
});

/** A report as a PDF, on A4: its pages as texts, and their sizes. */
async function printed(page, report, prepare) {
  await openView(page, report);
  await prepare?.(page);
  await page.getByRole('button', { name: 'Print or save as PDF' }).waitFor();
  // Everything is worked out before anybody prints it.
  await settled(page);
  await page.evaluate(() => { globalThis.isPrinted = false; globalThis.print = () => { globalThis.isPrinted = true; }; });
  await page.getByRole('button', { name: 'Print or save as PDF' }).click();
  await page.waitForFunction(() => globalThis.isPrinted);
  return pdfPages(page);
}

/** What is to be pressed or filled in, on paper. */
async function controlsOnPaper(page) {
  await page.emulateMedia({ media: 'print' });
  // The summaries of the readiness checklist are its requirements, so they are printed.
  const controls = page.locator('button:not(.host), summary:not(.checklist summary), input, select').filter({ visible: true });
  return controls.evaluateAll((found) => found.map((control) => control.outerHTML));
}

/** The headers of the tables that exceed their frame on A4, which is 182 mm wide between its margins. */
async function tablesWiderThanPaper(page) {
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 688, height: 1_017 });
  return page.locator('table').evaluateAll((tables) =>
    tables.filter((table) => table.offsetWidth > table.parentElement.clientWidth + 1).map((table) => table.tHead.innerText),
  );
}

test('the summary has one page, the details at most four, and the appendices every result and no controls', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const summary = await printed(page, 'short');
  assert.equal(summary.length, 1);
  for (const part of [/^1 \/ \d Example: 120 virtual servers on 12 hosts/, /Safe: Any 1 of 12 hosts can fail/, /Down after a host failure: [\d.]+ min/, / 5 more VMs of 8 GiB/, /Nothing needs fixing\. Optional: Buy 1 host of 96 GiB and \d+ cores\./, /Hosts fail simultaneously/]) {
    assert.match(inOneLine(summary), part);
  }
  assert.equal(await page.getByRole('img', { name: 'A link to this plan, without names' }).count(), 1);
  assert.deepEqual(await controlsOnPaper(page), []);
  await page.emulateMedia({ media: null });

  const detailed = await printed(page, 'report');
  assert.ok(detailed.length <= 4, `${detailed.length} pages`);
  assert.match(inOneLine(detailed), /hosts can fail.* down .* in total .* Even spread .* Findings .* If hv\d+ fails .* Patching takes about /);
  assert.doesNotMatch(inOneLine(detailed), /Appendix|Calculating/);

  const pages = await printed(page, 'report', includeAppendices);
  assert.ok(pages.length >= 4 && pages.length <= 24, `${pages.length} pages`);
  for (const { size } of pages) assert.deepEqual(size, [596, 843], 'A4');
  const text = inOneLine(pages);
  for (const heading of ['Host failures', 'Headroom and growth', 'Migration times', 'Patch window', 'Placement', 'Readiness', 'Yearly downtime', 'Value of a spare host', 'Hosts to power off', 'Vendor rules']) {
    assert.ok(text.includes(`Appendix: ${heading}`), heading);
  }
  const figures = [
    /^1 \/ \d+ Example: 120 virtual servers on 12 hosts .* Safe: Any 1 of 12 hosts can fail/,
    /Single and double host failures .* In the worst host failure/,
    /71 of 90 GiB/,
    /hv11 in service 14 0 160 GiB 10\.375 GiB 115\.219 of 149\.625 GiB/,
    /You can add 5 VMs of 8 GiB and still survive one host failure\./,
    /Spread the VMs evenly The status stays Safe\./,
    /file01 18 12 GiB 700 ms range \S+ ms 16 s/,
    /Drain of hv1\d, by destination/,
  ];
  for (const figure of figures) assert.match(text, figure);
  // Every VM has its row: the table is not cut off where the page shows its first rows only.
  const rows = await page.getByRole('table', { name: /^All VMs/ }).locator('tbody tr').allInnerTexts();
  assert.equal(rows.length, 120);
  assert.deepEqual(rows.filter((row) => !text.includes(row.trim().replace(/\s+/g, ' '))), []);
  assert.doesNotMatch(text, /of 120 rows|Click a host/);
  assert.deepEqual(await controlsOnPaper(page), []);
  assert.deepEqual(await tablesWiderThanPaper(page), []);
  assert.deepEqual(problems, []);
});

test('a large plan is printed whole', async (t) => {
  const { page, problems } = await openPage(await launchBrowser(t), await servePage(t));
  const buffer = rvtools(400);
  await page.locator('input[type=file]').setInputFiles([{ name: 'export.xlsx', mimeType: 'application/octet-stream', buffer }]);
  await page.getByRole('dialog').getByRole('button', { name: 'Import' }).click();
  await page.getByText(/Opened “export.xlsx”/).waitFor();
  const pages = await printed(page, 'report', includeAppendices);
  assert.ok(pages.length >= 10, `${pages.length} pages`);
  const text = inOneLine(pages);
  const names = await page.getByRole('table', { name: /^All VMs/ }).locator('tbody th').allTextContents();
  assert.equal(names.length, 372, 'all but templates and stopped VMs');
  assert.deepEqual(names.filter((vm) => !text.includes(vm)), []);
  assert.ok(text.includes('server-00399'));
  assert.deepEqual(await controlsOnPaper(page), []);
  assert.deepEqual(problems, []);
});
