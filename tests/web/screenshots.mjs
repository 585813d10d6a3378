// The views that the docs show, for `docs/views/`: `cargo xtask screenshots`. Install the font Inter first.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { launchBrowser, openPage, repository, servePage, settled } from './harness.mjs';

const folder = join(repository, 'docs/views');
const options = ['onto=same;platforms=proxmox-ve', 'memory=512;cores=48;platforms=proxmox-ve', 'memory=512;cores=48;platforms=hyper-v-2025'];
const shown = ['overview', 'placement', 'migration', `size${options.map((option) => `&option=vms=cluster;${option};years=3`).join('')}`];
const passing = '#/new&platform=hyper-v-2022&hostrows=2:256:32,2:384:32&rows=16:8:2,12:16:4,2:64:8';
const failing = '#/new&platform=vsphere-8&hostrows=3:384:32&rows=36:8:2,24:16:4,4:32:8';
const ends = [];
const run = { after: (end) => ends.push(end) };

try {
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const served = await servePage(run);
  const browser = await launchBrowser(run, { viewport: { width: 1440, height: 930 } });
  for (const [hash, views] of [[passing, shown], [failing, ['overview']]]) {
    const { page } = await openPage(browser, served, { hash });
    await page.getByRole('button', { name: 'Dismiss this message' }).click();
    for (const view of views) {
      await page.evaluate((view) => { location.hash = `${location.hash.split('/')[0]}/${view}`; }, view);
      await page.waitForTimeout(1_000);
      await settled(page);
      const name = `${hash === failing ? 'choices' : view.split('&')[0]}-1440.jpg`;
      await page.screenshot({ path: join(folder, name), type: 'jpeg', quality: 75 });
      console.log(`docs/views/${name}`);
    }
  }
} finally {
  for (const end of ends.reverse()) await end();
}
