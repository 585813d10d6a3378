// The parameters and sections of released addresses open their content, here for the example.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appStarted, launchBrowser, openPage, servePage, settled } from './harness.mjs';

/** Each address, a text that it shows, and the values of fields and pressed buttons that it restores. */
const ADDRESSES = [
  ['hosts&failed=2,5', /Where are the VMs now/, ['hv02', 'hv05']],
  ['failures', /Failures tolerated.*Single and double host failures/s, []],
  ['outage&failed=3', /Outage time.*Yearly downtime/s, ['hv03']],
  ['rules', /Vendor rules.*dangerous/s, []],
  ['readiness', /Open questions/, []],
  ['growth', /Headroom.*\d+ more VMs/s, []],
  ['calibrate', /Paste a migration log/, []],
  ['moves', /VMs on each host/, []],
  ['down&failed=4&action=retire', /hv04/, ['Retire it', 'hv04']],
  ['add&rows=3:6:2&names=wiki', /wiki/, ['wiki', '3', '6']],
  ['calculator&platform=xcp-ng&memory=24&link=40&workload=idle', /Live, 40 GbE/, ['xcp-ng', '24', '40']],
  ['size&rows=70:6:2&memory=384&cores=24&platforms=vsphere-7', /vSphere 7/, ['70', '384', '24']],
  ['short&appendix=hosts&appendix=rules&appendix=migration', /Times per VM.*Appendix: Host failures.*Appendix: Vendor rules/s, []],
  ['present/2', /Failover capacity report/, []],
  ['new&platform=proxmox-ve&hosts=5&memory=192&cores=24&storage=ceph&drives=3&drivesize=1.92&rows=14:4:2', /of 5 hosts/, ['192', '24', 'ceph', '1.92', '14']],
];

test('released addresses restore their inputs and show their content', async (t) => {
  const served = await servePage(t);
  const { page } = await openPage(await launchBrowser(t), served);
  for (const [address, text, values] of ADDRESSES) {
    await page.goto('about:blank');
    await page.goto(`${served.url}#/${address}`);
    await appStarted(page);
    await page.locator('#view', { hasText: text }).waitFor();
    await settled(page);
    const controls = page.locator('main :is(input, select, [aria-pressed=true])');
    const shown = await controls.evaluateAll((all) => all.map((control) => control.value || control.textContent));
    assert.deepEqual(values.filter((value) => !shown.includes(value)), [], address);
  }
});
