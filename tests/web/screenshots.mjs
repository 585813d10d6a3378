// The views that the docs show, for `docs/views/`: `cargo xtask screenshots`.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { launchBrowser, openPage, repository, servePage } from './harness.mjs';

const folder = join(repository, 'docs/views');
const shown = ['Overview', 'Hosts', 'Failures'];
const ends = [];
const run = { after: (end) => ends.push(end) };

try {
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const served = await servePage(run);
  for (const [width, height] of [[1440, 900]]) {
    const { page } = await openPage(await launchBrowser(run, { viewport: { width, height } }), served);
    const tabs = page.getByRole('tab');
    for (let at = 0; at < await tabs.count(); at += 1) {
      const title = (await tabs.nth(at).innerText()).trim();
      if (!shown.includes(title)) continue;
      await tabs.nth(at).click();
      await page.waitForFunction(() => [...document.querySelectorAll('.state')].every((state) => !state.textContent), null, { timeout: 60_000 });
      const name = `${title.toLowerCase().replaceAll(' ', '-')}-${width}.jpg`;
      await page.screenshot({ path: join(folder, name), type: 'jpeg', quality: 60 });
      console.log(`docs/views/${name}`);
    }
  }
} finally {
  for (const end of ends.reverse()) await end();
}
