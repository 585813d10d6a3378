// The JavaScript module and the CLI give the same bytes. The hostile inputs matter because `usize`
// has 32 bits in WebAssembly.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { before, test } from 'node:test';
import { buildCli, built, captured, inventorySamples } from './cli.mjs';
import { loadCore, repository, sample } from './harness.mjs';
import { ganetiText, plain, plans } from './js-plans.mjs';

/** The report options, and their CLI flags. */
const SECTIONS = {
  restartPlans: '--restarts',
  moves: '--moves',
  advice: '--advice',
  rules: '--rules',
  schedule: '--schedule',
  outage: '--outage',
  year: '--year',
};
const HUGE = [2 ** 31, 2 ** 32 - 1, 2 ** 32 + 1, 2 ** 40];

const read = (path) => readFileSync(join(repository, path), 'utf8');
const list = (directory) => readdirSync(join(repository, directory)).sort().map((name) => `${directory}/${name}`);
const named = (path) => [path, JSON.parse(read(path))];

const definitions = JSON.parse(read('docs/schema/module-v1.schema.json')).$defs;
const generated = plans().map((plan, index) => [`generated plan ${index}`, plan]);
const scenarios = list('tests/scenarios').map((directory) => named(`${directory}/plan.json`));
const stored = list('tests/links').filter((path) => path.endsWith('.json')).map(named);
const links = list('tests/links').filter((path) => path.endsWith('.txt')).map((path) => read(path).trim());

let core;
let inventories;
before(async () => {
  core = await loadCore();
  buildCli();
  const samples = inventorySamples().sets.flat();
  inventories = [...new Set(samples), ganetiText, list('examples/inventories').map(read).join('\n')];
});

/** JSON as the CLI prints it, which also escapes the characters that could disturb a terminal. */
function json(value) {
  const escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(value, null, 2)}\n`.replace(/[\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g, escaped);
}

function firstDifference(...texts) {
  const [module, cli] = texts.map((text) => text.split('\n'));
  const index = module.findIndex((line, number) => line !== cli[number]);
  return `line ${index + 1}\nmodule: ${module[index]}\nCLI:    ${cli[index]}`;
}

/**
 * Asserts that the CLI prints what `call` returns, or that both refuse the input with the same code.
 * Returns whether there was any output.
 */
function compare(name, args, input, call) {
  const native = spawnSync(join(built, 'headroom'), args, { ...captured, input });
  const context = `headroom ${args.join(' ')}, for ${name}\n${native.error ?? native.stderr}`;
  assert.ok([0, 2].includes(native.status), context);
  let output = '';
  try {
    output = call();
  } catch (error) {
    assert.match(error.code ?? '', /^E\d{4}$/, `${context}\n${error.stack}`);
    assert.ok(native.stderr.includes(error.code), `${context}\n${error.code}: ${error.message}`);
  }
  assert.ok(output === native.stdout, `${context}\n${firstDifference(output, native.stdout)}`);
  return output !== '';
}

function compareReport(name, plan, sections) {
  const options = Object.fromEntries(sections.map((section) => [section, true]));
  const flags = sections.map((section) => SECTIONS[section]);
  return compare(name, ['assess', '--format=json', ...flags, '-'], JSON.stringify(plan), () => json(core.assess(plan, options)));
}

/** The clusters that can be opened, if a text has several. */
function severalClusters(text) {
  try {
    core.openText(text);
  } catch (error) {
    if (error.code === 'E3410') return core.openClusters(text).clusters.filter(({ plan }) => plan);
  }
}

/** Compares the plans that a text opens as, by their links. */
function compareOpened(text) {
  const link = (plan) => `#${core.encodeLink(plan)}\n`;
  return (
    severalClusters(text)?.every(({ cluster, plan }) => compare(text, ['link', `--cluster=${cluster}`, '-'], text, () => link(plan))) ??
    compare(text, ['link', '-'], text, () => link(core.openText(text).plan))
  );
}

/** Copies of a text in which one of the matches is replaced with a huge number. */
function withHugeNumbers(text, pattern) {
  return [...text.matchAll(pattern)].flatMap((match) =>
    HUGE.map((number) => text.slice(0, match.index) + number + text.slice(match.index + match[0].length)),
  );
}

/** At most `count` items, evenly spaced. */
function spread(items, count) {
  const length = Math.min(count, items.length);
  return Array.from({ length }, (_, index) => items[Math.floor(((index + 0.5) * items.length) / length)]);
}

test('reports are the same with every option', () => {
  // The CLI has no flags for the last two.
  const options = [...Object.keys(SECTIONS), 'failures', 'effort'];
  assert.deepEqual(options.sort(), Object.keys(definitions.ReportOptions.properties).sort());
  for (const [name, plan] of sample([...scenarios, ...generated])) assert.ok(compareReport(name, plan, Object.keys(SECTIONS)), name);
});

test('the option failures gives the verdict of --tolerate', () => {
  for (const [name, plan] of spread(generated, 6)) {
    for (const failures of [0, 2, 2 ** 32 - 1]) {
      const flags = ['assess', '--format=json', `--tolerate=${failures}`, '-'];
      const native = JSON.parse(spawnSync(join(built, 'headroom'), flags, { ...captured, input: JSON.stringify(plan) }).stdout).answers;
      const { answers } = core.assess(plan, { failures });
      assert.equal(answers === null, native === null, name);
      if (answers === null) continue;
      const { summary, failoverCapacity } = answers;
      const [level, ...others] = failoverCapacity.levels;
      // The CLI lists no level beyond the first that fails.
      const expected = native.failoverCapacity.levels.find((other) => other.failures === level.failures) ?? native.failoverCapacity.levels.at(-1);
      assert.deepEqual([summary.status, level.verdict, others], [native.summary.status, expected.verdict, []], name);
    }
  }
});

test('exports of every kind are the same', () => {
  const growing = { ...plain([32, 32, 32], [[8, 0], [8, 0], [4, 1]]), secondProbe: { memoryMib: 1024, vcpus: 1 }, growthPercentPerMonth: 2.5 };
  const samples = [
    ...['hyper-v-2022', 'vsphere-8', 'proxmox-ve', 'kvm-pacemaker'].map((platform) => [platform, { ...growing, platform }]),
    ...generated.slice(0, 3),
  ];
  for (const kind of definitions.ExportKind.enum) {
    const exported = samples.filter(([name, plan]) =>
      compare(name, ['export', kind, '-'], JSON.stringify(plan), () => core.exportFile(plan, kind)?.text ?? ''),
    );
    assert.ok(exported.length > 0, `no sample exports ${kind}`);
  }
});

test('links are written and opened the same', () => {
  for (const [name, plan] of [...scenarios, ...generated, ...stored]) {
    assert.ok(compare(name, ['link', '-'], JSON.stringify(plan), () => `#${core.encodeLink(plan)}\n`), name);
  }
  for (const link of links) assert.ok(compareOpened(link), link);
});

test('inventories are imported the same', () => {
  const opened = inventories.filter(compareOpened);
  // Some samples open only together with another file.
  assert.ok(opened.length > inventories.length / 2, `${opened.length} of ${inventories.length} opened`);
});

test('estimates and sizings are the same', () => {
  const plan = plain([64, 64, 64], [[24, 0], [16, 1], [40, 2]]);
  for (const platform of ['hyper-v-2025', 'vsphere-8', 'xenserver-8', 'proxmox-ve', 'kvm-pacemaker']) {
    for (const memoryMib of [65_536, 2 ** 22 + 1, 2 ** 32 - 1]) {
      const flags = ['--format=json', '--platform', platform];
      const estimated = compare(platform, ['estimate', ...flags, `--memory=${memoryMib}MiB`], '', () =>
        json(core.estimate({ memoryMib, platform })),
      );
      const sized = compare(platform, ['size', ...flags, `--host=${memoryMib}MiB,16`, '-'], JSON.stringify(plan), () =>
        json(core.size(plan, { hosts: [{ memoryMib, cores: 16 }], platforms: [platform] })),
      );
      if (memoryMib === 65_536) assert.ok(estimated && sized, platform);
    }
  }
});

test('VMs on given hosts are the same', () => {
  for (const gib of [32, 128]) {
    const plan = plain([gib, gib, gib], [[24, 0], [16, 1], [28, 2]]);
    const [text, flags] = [JSON.stringify(plan), ['size', '--format=json', '--onto=same', '-']];
    assert.ok(compare('running', flags, text, () => json(core.sizeOnto([plan], plan))));
    const options = { platforms: ['xcp-ng', 'hyper-v-2025'], drives: 4, driveGigabytes: 2000 };
    flags.push('--platform=xcp-ng', '--platform=hyper-v-2025', '--drives=4,2TB');
    assert.ok(compare('reinstalled', flags, text, () => json(core.sizeOnto(plan, 'same', options))));
    assert.throws(() => core.sizeOnto(plan, 'same', { hosts: [] }), { code: 'E3008' });
    assert.throws(() => core.sizeOnto(plan, 'other'), /'same' or a plan/);
  }
});

test('what-if results are the same', () => {
  const plan = plain([64, 64, 64], [[24, 0], [16, 1], [40, 2]]);
  const host = plan.hosts[0].name;
  for (const type of ['drain', 'retire', 'fail']) {
    const changes = [{ type: 'add-vms', count: 2, memoryMib: 4096, vcpus: 2 }, { type, host }];
    const flags = ['what-if', '--format=json', '--add-vms=2,4GiB,2', `--${type}=${host}`, '-'];
    assert.ok(compare(type, flags, JSON.stringify(plan), () => json(core.whatIf(plan, changes))), type);
  }
});

test('a huge number in a plan gives the same report or error', () => {
  const plan = {
    ...plain([], []),
    hosts: [{ name: 'host', count: 3, memoryMib: 16_384, cores: 8 }],
    vms: [{ name: 'vm', count: 3, memoryMib: 4096, vcpus: 2 }],
    policy: { tolerate: 1, vmsPerHost: 4, vcpusPerCore: 4 },
    probe: { memoryMib: 4096, vcpus: 1 },
    network: { links: 2, streams: 2, linkGigabitsPerSecond: 10, mtuBytes: 9000 },
    operations: { patchesPerYear: 4, patchMinutes: 20, hostsAtOnce: 1, startsAtOnce: 4, bootReadMib: 512 },
  };
  assert.ok(core.assess(plan).answers);
  for (const text of withHugeNumbers(JSON.stringify(plan), /(?<=:)\d+/g)) compareReport(text, JSON.parse(text), Object.keys(SECTIONS));
});

test('damaged inventories and links give the same plan or error', () => {
  for (const text of inventories) {
    for (const damaged of [...spread(withHugeNumbers(text, /\b\d+\b/g), 3), text.slice(0, text.length * 0.8)]) compareOpened(damaged);
  }
  for (const link of links) {
    // The characters after the checksum encode the length.
    for (const damaged of [link.slice(0, -9), `${link.slice(0, 5)}______${link.slice(11)}`]) assert.ok(!compareOpened(damaged), damaged);
  }
  for (const number of HUGE) {
    compareOpened(`VM,Memory (GiB),vCPUs,Count\nweb,4,2,${number}\ndb,4,2,${number}\n`);
    compareOpened(`Host,Memory (GiB),Cores\nnode[1-${number}],64,8\n`);
  }
  for (const opening of ['[', '{"a":', '<a>']) assert.ok(!compareOpened(opening.repeat(20_000)), opening);
});

test('the overview has the same figures and moves as in the CLI', () => {
  const compared = [...scenarios, ...spread(generated, 12)].filter(([name, plan]) =>
    compare(name, ['assess', '--format', 'overview', '-'], JSON.stringify(plan), () => json(core.overview(plan))),
  );
  assert.ok(compared.length >= scenarios.length);
});
