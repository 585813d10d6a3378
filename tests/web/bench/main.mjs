// Times every feature through every interface. docs/reference/benchmarks.md describes the options.
import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { SETUPS } from './clusters.mjs';
import { baselineCli, cli, folder, moduleFolder, seed, wholeNumber } from './environment.mjs';
import { FEATURES } from './features.mjs';
import { cluster } from './inputs.mjs';
import { moduleCommand, timeCommand, timeModuleCall } from './processes.mjs';
import { formatSeconds, printSummary } from './summary.mjs';
import { timeWebApp } from './web.mjs';

/**
 * @typedef {import('./features.mjs').Feature} Feature
 * @typedef {import('./processes.mjs').Measurement} Measurement
 * @typedef {{interface: string, feature: Feature, setup: import('./clusters.mjs').Setup, size: import('./clusters.mjs').Size}} Case
 */

const { values: options } = parseArgs({
  options: {
    interface: { type: 'string' },
    feature: { type: 'string' },
    cluster: { type: 'string' },
    timeout: { type: 'string' },
    full: { type: 'boolean' },
    list: { type: 'boolean' },
  },
});
const timeout = wholeNumber('--timeout', options.timeout ?? '30');

/** The number of schedulers with which each interface runs a feature by default. The slower interfaces get fewer. */
const SAMPLED_SCHEDULERS = { cli: SETUPS.length, js: 3, web: 2 };

/**
 * @param {string | undefined} pattern
 * @param {string} name
 */
const matches = (pattern, name) => new RegExp(pattern ?? '').test(name);

/**
 * Returns one setup each of several schedulers. The choice rotates with the feature and the seed.
 * @param {Feature} feature
 * @param {number} count
 */
function sampleSetups(feature, count) {
  const offset = FEATURES.indexOf(feature) + seed;
  return Array.from({ length: count }, (_, index) => {
    const scheduler = (3 * offset + index) % SETUPS.length;
    return SETUPS[scheduler][(offset + scheduler) % SETUPS[scheduler].length];
  });
}

/**
 * @param {Feature[]} features
 * @returns {Case[]}
 */
function selectCases(features) {
  const interfaces = Object.entries(SAMPLED_SCHEDULERS).filter(([name]) => matches(options.interface, name));
  const cases = interfaces.flatMap(([name, schedulers]) =>
    features.filter((feature) => Reflect.get(feature, name)).flatMap((feature) => {
      const setups = options.full || options.cluster ? SETUPS.flat() : sampleSetups(feature, schedulers);
      return setups.flatMap((setup) => /** @type {const} */ (['usual', 'large']).map((size) => ({ interface: name, feature, setup, size })));
    }),
  );
  return cases.filter(({ size, setup }) => matches(options.cluster, `${size}-${setup.name}`));
}

/**
 * Writes the inputs of a case, and returns a description of it and the function that measures it.
 * @param {Case} one
 * @returns {{command: string, measure: () => Promise<Measurement & {baseline?: Measurement}>}}
 */
function prepare({ interface: name, feature, setup, size }) {
  const files = (feature.files ?? ['plan.json']).map(cluster(folder, setup, size, seed).write);
  const cliArguments = [...(feature.cli ?? []), ...files];
  if (name === 'cli') {
    const measure = async () => ({
      ...timeCommand([cli, ...cliArguments], timeout),
      baseline: baselineCli ? timeCommand([baselineCli, ...cliArguments], timeout) : undefined,
    });
    return { command: shellLine([cli, ...cliArguments]), measure };
  }
  if (name === 'web') return { command: `open ${shellLine(files)}`, measure: () => timeWebApp(feature.web ?? [], files, timeout) };
  const command = moduleCommand(moduleFolder, feature.js ?? [], files);
  return { command: shellLine(command), measure: async () => timeModuleCall(command, timeout) };
}

/** @param {string[]} words */
const shellLine = (words) => words.map((word) => (/^[\w=,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ');

/**
 * Measures the cases and shows the progress. A module's result is an error if it differs from the CLI's output.
 * @param {Case[]} cases
 */
async function measureAll(cases) {
  const results = [];
  const outputs = new Map();
  for (const [index, one] of cases.entries()) {
    const key = `${one.feature.name} ${one.size}-${one.setup.name}`;
    const { command, measure } = prepare(one);
    const { output, seconds, timedOut, error, baseline } = await measure();
    const result = { ...one, feature: one.feature.name, setup: one.setup.name, command, seconds, timedOut, error };
    if (one.feature.sameOutput && output !== undefined) {
      const digest = createHash('sha256').update(output).digest('hex');
      if ((outputs.get(key) ?? digest) !== digest) result.error = 'the result differs from the output of the CLI';
      outputs.set(key, digest);
    }
    results.push({ ...result, baseline: baseline && { seconds: baseline.seconds, timedOut: baseline.timedOut, error: baseline.error } });
    const paired = baseline ? ` (baseline ${formatSeconds(baseline)})` : '';
    console.error(`[${index + 1}/${cases.length}] ${one.interface} ${key}: ${result.error ?? formatSeconds(result)}${paired}`);
  }
  return results;
}

const features = FEATURES.filter(({ name }) => matches(options.feature, name));
const cases = selectCases(features);
if (cases.length === 0) throw new Error('No case matches the filters. Run with only --list to see the names.');
mkdirSync(folder, { recursive: true });
if (options.list) {
  for (const one of cases) console.log(`${one.interface} ${one.feature.name}: ${prepare(one).command}`);
} else {
  const results = await measureAll(cases);
  const file = join(folder, 'results.json');
  writeFileSync(file, JSON.stringify(results, null, 2));
  console.log(`Seed ${seed}, on ${cpus().length} cores of ${cpus()[0].model}. All cases and their commands are in ${file}.`);
  printSummary(results, features.map(({ name }) => name));
  for (const { error, command } of results.filter(({ error }) => error)) {
    console.log(`\nFailed: ${command}\n${error}`);
    process.exitCode = 1;
  }
}
