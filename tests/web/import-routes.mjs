// Imports the same input in the web app and in the CLI.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { built, captured } from './cli.mjs';
import { appStarted, dist, loadCore, rendered } from './harness.mjs';

const core = await loadCore();
/** In a fleet, the web app names each plan as `--cluster` does. The CLI's plan can have a longer name, such as “Ganeti group one”. */
const named = (link, name) => link && core.encodeLink({ ...core.decodeLink(link.trim()), name });

const fileName = (index) => `input${index}`;

/** The link of each cluster that the CLI finds in these files. It is empty if the CLI refuses them. */
export function links(contents) {
  const folder = mkdtempSync(join(tmpdir(), 'headroom-import-'));
  try {
    const paths = contents.map((_, index) => join(folder, fileName(index)));
    for (const [index, path] of paths.entries()) writeFileSync(path, contents[index]);
    const link = (...options) => spawnSync(join(built, 'headroom'), ['link', ...options, ...paths], captured);
    const { stdout, stderr } = link();
    const clusters = /with --cluster: (.*)\./.exec(stderr.replace(/\s+/g, ' '))?.[1].split(', ');
    return (clusters?.map((name) => named(link(`--cluster=${name}`).stdout, name)) ?? [stdout]).filter(Boolean);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Drops files on the page. */
export const drop = (page, contents) =>
  page.evaluate(
    (files) => {
      const dataTransfer = new DataTransfer();
      for (const [name, bytes] of files) dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    contents.map((content, index) => [fileName(index), [...Buffer.from(content)]]),
  );

/** Pastes one text into the page. */
export const paste = (page, [text]) =>
  page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);

/** Opens the app without saved plans. The column mappings of earlier imports stay. */
export async function restart(page, served) {
  // The app saves when it is left, so the storage is cleared from another document.
  await page.goto(served.url + readdirSync(dist).find((name) => name.endsWith('.svg')));
  await page.evaluate(() => {
    sessionStorage.clear();
    for (const key of Object.keys(localStorage)) if (!key.includes('.columns.')) localStorage.removeItem(key);
  });
  await page.goto(`${served.url}#/calculator`);
  await appStarted(page);
}

/** Confirms the dialog if one opens. Returns the saved fleet or plan, and nothing if the input is refused. */
export async function confirm(page) {
  const outcome = () => {
    const fleet = Object.keys(localStorage).find((key) => key.startsWith('headroom.fleet.'));
    const saved = fleet ? localStorage.getItem(fleet) : globalThis.storedPlan();
    const button = document.querySelector('dialog.import[open] .primary');
    if (button && !button.disabled && !button.dataset.clicked) {
      button.dataset.clicked = 'yes';
      button.click();
    }
    const isRefused = button?.disabled || Boolean(document.querySelector('.notice.is-wrong'));
    return saved ? [saved] : isRefused && [];
  };
  await rendered(page);
  return (await page.waitForFunction(outcome, null, { timeout: 120_000 })).jsonValue();
}

/** Asserts that the untouched dialog saves the plans of the CLI, and returns their number. */
export async function compare(page, served, route, contents) {
  await restart(page, served);
  await route(page, contents);
  const [saved, expected] = [await confirm(page), links(contents)];
  assert.deepEqual(saved.length ? links(saved) : [], expected, `${route.name}\n${contents.join('\n\n')}\n${saved}\n${expected}`);
  return expected.length;
}
