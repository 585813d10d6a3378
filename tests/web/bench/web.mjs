// Times a feature of the web app in a new Chromium profile.
import { launchBrowser, openPage, servePage } from '../harness.mjs';
import { timeStep } from './page-timer.mjs';

/** @typedef {import('./page-timer.mjs').Step} Step */

/**
 * Runs the steps, and measures the elapsed time of the last one.
 * @param {Step[]} steps
 * @param {string[]} files the plan for the first step, followed by the files of any later one
 * @param {number} timeout the seconds for each step
 * @returns {Promise<import('./processes.mjs').Measurement>}
 */
export async function timeWebApp(steps, files, timeout) {
  /** @type {(() => unknown)[]} */
  const cleanups = [];
  const scope = { after: (/** @type {() => unknown} */ cleanup) => cleanups.push(cleanup) };
  const picks = files[0].endsWith('.json') ? [files.slice(0, 1), files.slice(1)] : [files];
  try {
    const context = await launchBrowser(scope, { expectsErrors: true });
    const failed = new Promise((_, reject) => context.on('weberror', (problem) => reject(problem.error())));
    const { page } = await openPage(context, await servePage(scope), { hash: '' });
    let seconds = 0;
    for (const step of steps) {
      const late = new Promise((resolve) => {
        const timer = setTimeout(resolve, timeout * 1000, Infinity);
        scope.after(() => clearTimeout(timer));
      });
      const pick = async () => step.route ?? step.click ?? page.locator('.menu input[type=file]').setInputFiles(picks.shift() ?? []);
      const timed = Promise.all([page.evaluate(timeStep, step), pick()]).then(([seconds]) => seconds);
      seconds = await Promise.race([timed, late, failed]);
      if (seconds === Infinity) return { seconds: timeout, timedOut: true };
    }
    return { seconds };
  } catch (error) {
    return { seconds: 0, error: String(error) };
  } finally {
    for (const cleanup of cleanups.reverse()) await cleanup();
  }
}
