// Prints the results as Markdown tables.

/**
 * @typedef {import('./processes.mjs').Measurement} Measurement
 * @typedef {Measurement & {interface: string, feature: string, setup: string, size: string, baseline?: Measurement}} Result
 */

const MAX_WORST_CASES = 20;
/** Faster cases have no ratio, because the start of the process dominates their time. */
const MIN_RATIO_SECONDS = 0.2;
const DASH = '–';

/** @param {Measurement | undefined} measurement */
export function formatSeconds(measurement) {
  if (!measurement) return DASH;
  if (measurement.error) return 'error';
  return measurement.timedOut ? `>${measurement.seconds}` : measurement.seconds.toFixed(measurement.seconds < 1 ? 3 : 2);
}

/**
 * @param {string} title
 * @param {string[][]} rows the header and the body
 * @param {number} textColumns the number of left-aligned columns
 */
export function printTable(title, rows, textColumns = 1) {
  const widths = rows[0].map((_, column) => Math.max(3, ...rows.map((row) => row[column].length)));
  const rule = widths.map((width, column) => (column < textColumns ? '-' : ':').padStart(width, '-'));
  console.log(`\n${title}\n`);
  for (const row of [rows[0], rule, ...rows.slice(1)]) {
    console.log(`| ${row.map((cell, column) => (column < textColumns ? cell.padEnd(widths[column]) : cell.padStart(widths[column]))).join(' | ')} |`);
  }
}

/** @param {Result[]} results */
const slowestFirst = (results) => [...results].sort((one, other) => other.seconds - one.seconds);

/** @param {Measurement[]} measurements */
const total = (measurements) => measurements.reduce((sum, { seconds }) => sum + seconds, 0);

/**
 * Returns the highest ratio of a large cluster's time to that of the usual cluster with the same setup.
 * @param {Result[]} results of one feature and interface
 */
function worstRatio(results) {
  const ratios = results.flatMap((large) => {
    const usual = results.find(({ size, setup }) => size === 'usual' && setup === large.setup);
    return usual && large.size === 'large' && large.seconds > MIN_RATIO_SECONDS ? [{ large, ratio: large.seconds / usual.seconds }] : [];
  });
  const [worst] = ratios.sort((one, other) => other.ratio - one.ratio);
  return worst ? `${worst.large.setup} ${worst.large.timedOut ? '>' : ''}${worst.ratio.toFixed(1)}` : DASH;
}

/**
 * Returns the totals of the cases that both builds ran, as the baseline's seconds and the speedup.
 * @param {Result[]} results
 */
function baselineCells(results) {
  const paired = results.filter(({ baseline }) => baseline && !baseline.error);
  const before = total(paired.flatMap(({ baseline }) => baseline ?? []));
  return paired.length ? [before.toFixed(2), (before / total(paired)).toFixed(1)] : [DASH, DASH];
}

/**
 * @param {string} title
 * @param {Result[]} results
 */
function featureRow(title, results) {
  const times = ['usual', 'large'].flatMap((size) => {
    const sorted = slowestFirst(results.filter((result) => result.size === size));
    return [sorted[(sorted.length - 1) >> 1], sorted[0]].map(formatSeconds);
  });
  return [title, ...times, results.length ? total(results).toFixed(2) : DASH];
}

/**
 * Prints the worst cases, and then a table for each interface. Cases with an error are left out.
 * @param {Result[]} all
 * @param {string[]} features
 */
export function printSummary(all, features) {
  const results = all.filter(({ error }) => !error);
  const interfaces = [...new Set(results.map((result) => result.interface))];
  /** @param {Result[]} some */
  const hasBaseline = (some) => some.some(({ baseline }) => baseline);

  const worst = slowestFirst(results).slice(0, MAX_WORST_CASES);
  const columns = hasBaseline(worst) ? 5 : 4;
  const rows = worst.map((one) => [one.interface, one.feature, `${one.size}-${one.setup}`, formatSeconds(one), formatSeconds(one.baseline)]);
  printTable('Worst cases', [['Interface', 'Feature', 'Cluster', 'Seconds', 'Baseline'], ...rows].map((row) => row.slice(0, columns)), 3);

  for (const name of interfaces) {
    const own = results.filter((result) => result.interface === name);
    const isPaired = hasBaseline(own);
    const header = ['Feature', 'Usual, median', 'Usual, worst', 'Large, median', 'Large, worst', 'Total', 'Worst large/usual'];
    const body = features.map((feature) => {
      const cases = own.filter((result) => result.feature === feature);
      return [...featureRow(feature, cases), worstRatio(cases), ...(isPaired ? baselineCells(cases) : [])];
    });
    const footer = [...featureRow('All', own), '', ...(isPaired ? baselineCells(own) : [])];
    printTable(`${name}: ${own.length} cases, in seconds`, [[...header, ...(isPaired ? ['Baseline total', 'Speedup'] : [])], ...body, footer]);
  }
}
