// Reads the builds to measure and the seed from the environment.
import { join, resolve } from 'node:path';
import { repository } from '../harness.mjs';

/**
 * @param {string} name the option or variable that has this value
 * @param {string} text
 */
export function wholeNumber(name, text) {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new Error(`${name} must be a whole number from 1 to 999999999, but is “${text}”.`);
  return Number(text);
}

const target = process.env.CARGO_TARGET_DIR ?? join(repository, 'target');

export const cli = process.env.HEADROOM ?? join(target, 'release/headroom');
export const baselineCli = process.env.HEADROOM_BASELINE;
export const moduleFolder = resolve(process.env.HEADROOM_JS ?? join(target, 'js'));
export const seed = wholeNumber('HEADROOM_BENCH_SEED', process.env.HEADROOM_BENCH_SEED ?? '1');
/** The folder of the inputs and results. They are kept for profiling. */
export const folder = join(target, 'bench', `seed-${seed}`);
