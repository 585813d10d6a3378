// The views that the docs show, for `docs/views/`: `cargo xtask screenshots`. Install the font Inter first.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { launchBrowser, openPage, repository, servePage, settled } from './harness.mjs';

const folder = join(repository, 'docs/views');
const options = ['onto=same;platforms=proxmox-ve', 'memory=512;cores=48;platforms=proxmox-ve', 'memory=512;cores=48;platforms=hyper-v-2025'];
const shown = ['overview', 'placement', 'migration', `size${options.map((option) => `&option=vms=cluster;${option};years=3`).join('')}`];
const hash = '#/new&platform=hyper-v-2022&hostrows=2:256:32,2:384:32&rows=16:8:2,12:16:4,2:64:8';
const ends = [];
const run = { after: (end) => ends.push(end) };

try {
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const served = await servePage(run);
  for (const [width, height] of [[1440, 930]]) {
    const { page } = await openPage(await launchBrowser(run, { viewport: { width, height } }), served, { hash });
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
