// Measures the CPU time of the CLI and of the JavaScript module, each in a new process.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/**
 * @typedef {object} Measurement
 * @property {number} seconds
 * @property {boolean} [timedOut] whether `seconds` is only a lower bound
 * @property {string} [error]
 * @property {string} [output]
 */

const MAX_RUNS = 3;
const MAX_REPEATED_SECONDS = 0.1;

/**
 * Runs a command once. Bash reports the CPU time to the millisecond, and `ulimit` enforces the timeout.
 * @param {string[]} command
 * @param {number} timeout in CPU seconds
 * @returns {Measurement & {messages: string[]}}
 */
export function runOnce(command, timeout) {
  const script = `ulimit -t ${timeout}; TIMEFORMAT=$'\\n%3U %3S'; time "$@"`;
  const run = spawnSync('bash', ['-c', script, 'bash', ...command], { encoding: 'utf8', maxBuffer: 1 << 29 });
  if (run.error) throw run.error;
  const lines = run.stderr.split('\n').filter(Boolean);
  // The locale may have a decimal comma.
  const [user, system] = lines[lines.length - 1].replaceAll(',', '.').split(' ').map(Number);
  const result = { seconds: user + system, messages: lines.slice(0, -1) };
  // An overfull cluster has no placement to export, which is an answer too.
  if (run.status === 0 || run.stderr.includes('export is not available')) return { ...result, output: run.stdout };
  if (result.seconds > 0.9 * timeout) return { ...result, seconds: timeout, timedOut: true };
  return { ...result, error: `exit status ${run.status}: ${result.messages.join(' ').slice(0, 300)}` };
}

/**
 * Times a whole process. A short one runs several times, and the fastest run counts.
 * @param {string[]} command
 * @param {number} timeout
 * @returns {Measurement}
 */
export function timeCommand(command, timeout) {
  let fastest = runOnce(command, timeout);
  for (let runs = 1; runs < MAX_RUNS && fastest.seconds < MAX_REPEATED_SECONDS; runs += 1) {
    const next = runOnce(command, timeout);
    if (next.seconds < fastest.seconds) fastest = next;
  }
  return fastest;
}

/**
 * Returns the command that calls a function of the module.
 * @param {string} folder the folder of the module
 * @param {unknown[]} call the function's name, and its arguments after the input
 * @param {string[]} files
 */
export const moduleCommand = (folder, call, files) => [
  process.execPath,
  fileURLToPath(new URL('call-module.mjs', import.meta.url)),
  folder,
  JSON.stringify(call),
  ...files,
];

/**
 * Times only the call in a `moduleCommand`, without the start of Node.js.
 * @param {string[]} command
 * @param {number} timeout
 * @returns {Measurement}
 */
export function timeModuleCall(command, timeout) {
  const run = runOnce(command, timeout);
  return run.output === undefined ? run : { ...run, seconds: Number(run.messages.at(-1)) };
}
