// Measures whole answers from the optimized CLI and from the JavaScript module in Chromium, and checks that they
// are equal. It needs GNU time. Ganeti's hcheck is compared if it is installed.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { launchBrowser, repository } from './harness.mjs';

const target = process.env.CARGO_TARGET_DIR ?? join(repository, 'target');
const cli = join(target, 'release/headroom');
const folder = mkdtempSync(join(tmpdir(), 'headroom-bench-'));
const input = join(folder, 'input');
const RUNS = Number(process.env.HEADROOM_BENCH_RUNS ?? 3);
const GIB = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32];

/** A balanced cluster with 30 VM sizes, whose fullest host uses the share `fill` of its memory. */
function cluster(hostCount, vmCount, fill, { platform = 'vsphere-8', pairs = vmCount / 20, scheduler } = {}) {
  let seed = 1;
  const below = (limit) => {
    seed = (seed * 48271) % 2147483647;
    return seed % limit;
  };
  const loads = Array(hostCount).fill(0);
  const vms = Array.from({ length: vmCount }, (_, index) => {
    const isPaired = index < 2 * pairs;
    const host = isPaired ? index % hostCount : loads.indexOf(Math.min(...loads));
    const memoryMib = GIB[below(GIB.length)] * 1024;
    loads[host] += memoryMib;
    const rule = isPaired && { antiAffinity: `pair${index >> 1}` };
    return { name: `vm${index}`, memoryMib, vcpus: 1 << below(3), currentHosts: [`host${host}`], ...rule };
  });
  const memoryMib = Math.ceil(Math.max(...loads) / fill);
  const hosts = loads.map((_, index) => ({ name: `host${index}`, memoryMib, cores: 64, reserveMib: 0 }));
  const policy = { vmOverheadMib: 0, antiAffinityIsHard: true, scheduler };
  return { format: 'headroom-plan', version: 3, platform, hosts, vms, policy };
}

// Each request is the CLI's arguments, the module's function and its second argument.
const report = (section) => [['assess', '--format=json', `--${section}`], 'assess', { [section]: true }];
const exported = (kind) => [['export', kind], 'exportFile', kind];
const sizing = (gib, tolerate) => [
  ['size', '--format=json', `--host=${gib}GiB,64`, `--tolerate=${tolerate}`],
  'size',
  { hosts: [{ memoryMib: gib * 1024, cores: 64 }], tolerate },
];
const assessment = [['assess', '--format=json'], 'assess', {}];
const [medium, large] = [cluster(16, 800, 0.7), cluster(96, 8000, 0.7)];
const proxmox = cluster(32, 2000, 0.75, { platform: 'proxmox-ve', pairs: 40, scheduler: 'proxmox-static' });
const pacemaker = cluster(16, 1000, 0.7, { platform: 'kvm-pacemaker', pairs: 10 });
const ROWS = [
  ['Assessment, 16 × 800', medium, assessment],
  ['Assessment, 96 × 8,000', large, assessment],
  ['Advice, 16 × 800', medium, report('advice')],
  ['Advice, 16 × 800, 98% full', cluster(16, 800, 0.98), report('advice')],
  ['Advice, 96 × 8,000', large, report('advice')],
  ['Schedule CSV, 16 × 800', medium, exported('schedule')],
  ['Schedule CSV, 96 × 8,000', large, exported('schedule')],
  ['Markdown report, 96 × 8,000', large, exported('report')],
  ['Sizing, 2,000 VMs, Proxmox VE, three failures', proxmox, sizing(768, 3)],
  ['Sizing, 1,000 VMs, Pacemaker, two failures', pacemaker, sizing(512, 2)],
];

/** The output, the CPU time and the peak memory of a whole process. */
function inProcess(...command) {
  const run = spawnSync('time', ['--format=%U %S %M', ...command], { encoding: 'utf8', maxBuffer: 1 << 28 });
  assert.equal(run.status, 0, `time ${command.join(' ')}: ${run.error ?? run.stderr}`);
  const [user, system, kib] = run.stderr.trim().split('\n').at(-1).split(' ').map(Number);
  return { output: run.stdout, seconds: user + system, megabytes: (kib * 1024) / 1e6 };
}

/** The output and the main thread's CPU time for the first call in a new page. */
async function inBrowser(context, plan, name, argument) {
  const page = await context.newPage();
  await page.route('**', (route) => {
    const file = new URL(route.request().url()).pathname.slice(1);
    return route.fulfill(file ? { path: join(target, 'js', file) } : { contentType: 'text/html', body: '' });
  });
  await page.goto('http://bench.localhost/');
  await page.evaluate(async (text) => {
    Object.assign(globalThis, { core: await import('/headroom.js'), plan: JSON.parse(text) });
    await globalThis.core.default();
  }, JSON.stringify(plan));
  const session = await context.newCDPSession(page);
  await session.send('Performance.enable');
  const clock = async () => (await session.send('Performance.getMetrics')).metrics.find((one) => one.name === 'ThreadTime').value;
  const start = await clock();
  await page.evaluate(([name, argument]) => {
    globalThis.result = globalThis.core[name](globalThis.plan, argument);
  }, [name, argument]);
  const seconds = (await clock()) - start;
  const output = await page.evaluate(() => globalThis.result.text ?? `${JSON.stringify(globalThis.result, null, 2)}\n`);
  await page.close();
  return { output, seconds };
}

async function median(measure) {
  const runs = [];
  while (runs.length < RUNS) runs.push(await measure());
  return runs.sort((one, other) => one.seconds - other.seconds)[RUNS >> 1];
}

/** A cluster in Ganeti's text format, with memory as the only limit. */
function ganetiText({ hosts, vms }) {
  const used = (host) => vms.reduce((sum, vm) => sum + (vm.currentHosts[0] === host ? vm.memoryMib : 0), 0);
  const nodes = hosts.map(({ name, memoryMib }) => `${name}|${memoryMib}|0|${memoryMib - used(name)}|99999999|99999999|4096|N|uuid|9999\n`);
  const instances = vms.map((vm) => `${vm.name}|${vm.memoryMib}|0|1|running|Y|${vm.currentHosts[0]}||ext||1\n`);
  const policy = '|128,1,1024,1,1,1|128,1,1,0,0,1;1048576,512,1048576,16,8,12|ext|4.0|32.0\n';
  return ['group|uuid|preferred||\n', nodes.join(''), instances.join(''), '', `${policy}group${policy}`].join('\n');
}

const print = (...cells) => console.log(`| ${cells.join(' | ')} |`);

/** The CPU seconds of a process, to the millisecond. */
function cpuSeconds(...command) {
  const run = spawnSync('bash', ['-c', 'TIMEFORMAT="%3U %3S"; time "$@" >/dev/null 2>&1', 'bash', ...command], { encoding: 'utf8' });
  return run.stderr.trim().split(' ').reduce((sum, seconds) => sum + Number(seconds), 0);
}

/** Times each question on the ordinary plans. HEADROOM_BASELINE names another CLI, which runs in turn with this one. */
function timeOrdinaryPlans() {
  const files = readdirSync(join(target, 'ordinary')).map((name) => join(target, 'ordinary', name));
  const programs = [cli, ...(process.env.HEADROOM_BASELINE ? [process.env.HEADROOM_BASELINE] : [])];
  print(`${files.length} ordinary plans`, ...programs.map((program) => `${program === cli ? 'Total' : 'Baseline: total'}, median, slowest, s`));
  for (const flags of [['assess'], ['assess', '--advice'], ['assess', '--format=json'], ['what-if', '--add-vms=5,16GiB,4'], ['export', 'moves']]) {
    const times = files.map((file) => programs.map((program) => cpuSeconds(program, ...flags, file)));
    const figures = programs.map((_, index) => {
      const sorted = times.map((pair) => pair[index]).sort((one, other) => one - other);
      return [sorted.reduce((sum, seconds) => sum + seconds), sorted[sorted.length >> 1], sorted.at(-1)].map((seconds) => seconds.toFixed(3)).join(', ');
    });
    print(flags.join(' '), ...figures);
  }
}

async function compareWithBrowser(context) {
  print('Answer', 'Native, s', 'Browser, s', 'Ratio', 'Native peak, MB');
  for (const [title, plan, [flags, name, argument]] of ROWS) {
    writeFileSync(input, JSON.stringify(plan));
    const native = await median(() => inProcess(cli, ...flags, input));
    const browser = await median(() => inBrowser(context, plan, name, argument));
    assert.ok(native.output === browser.output, `The outputs differ: ${title}`);
    print(title, native.seconds.toFixed(2), browser.seconds.toFixed(2), (browser.seconds / native.seconds).toFixed(1), native.megabytes.toFixed(0));
  }
}

async function compareWithHcheck() {
  print('Cluster', 'hcheck, s', 'Headroom, s');
  for (const [hosts, vms] of [[8, 100], [32, 512], [64, 2000]]) {
    writeFileSync(input, ganetiText(cluster(hosts, vms, 0.7)));
    const theirs = inProcess('hcheck', '--text-data', input, '--no-simulation', '--machine-readable=yes');
    assert.match(theirs.output, /HCHECK_INIT_CLUSTER_GN1_FAIL=0\n/);
    const ours = await median(() => inProcess(cli, 'assess', '--require=1', input));
    print(`${hosts} × ${vms}`, theirs.seconds.toFixed(2), ours.seconds.toFixed(2));
  }
}

const cleanups = [() => rmSync(folder, { recursive: true })];
try {
  console.log(`CPU time on ${cpus().length} cores of ${cpus()[0].model}, medians of ${RUNS} runs\n`);
  timeOrdinaryPlans();
  console.log();
  await compareWithBrowser(await launchBrowser({ after: (cleanup) => cleanups.push(cleanup) }));
  console.log();
  if (spawnSync('hcheck', ['--version']).error) console.log('Skipped: hcheck is not installed.');
  else await compareWithHcheck();
} finally {
  for (const cleanup of cleanups.reverse()) await cleanup();
}
