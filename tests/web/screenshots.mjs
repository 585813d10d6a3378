// The views that the docs show, for `docs/views/`: `cargo xtask screenshots`.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { launchBrowser, openPage, repository, servePage, settled } from './harness.mjs';
import { importUnsafeCluster } from './sample-plans.mjs';

const folder = join(repository, 'docs/views');
const shown = ['overview', 'hosts&failed=1', 'calculator'];
const ends = [];
const run = { after: (end) => ends.push(end) };

try {
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const served = await servePage(run);
  for (const [width, height] of [[1440, 900]]) {
    const { page } = await openPage(await launchBrowser(run, { viewport: { width, height } }), served);
    await importUnsafeCluster(page);
    await page.getByRole('button', { name: 'Dismiss this message' }).click();
    for (const view of shown) {
      await page.evaluate((view) => { location.hash = `${location.hash.split('/')[0]}/${view}`; }, view);
      await page.waitForTimeout(1_000);
      await settled(page);
      const name = `${view.split('&')[0]}-${width}.jpg`;
      await page.screenshot({ path: join(folder, name), type: 'jpeg', quality: 75 });
      console.log(`docs/views/${name}`);
    }
  }
} finally {
  for (const end of ends.reverse()) await end();
}
