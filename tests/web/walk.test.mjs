// A seeded random walk through the app. `docs/development/testing.md` says how to run a longer one.
import { test } from 'node:test';
import { buildCli } from './cli.mjs';
import { isFull, launchBrowser, servePage } from './harness.mjs';
import { walk } from './walk/walk.mjs';

const [first, last = first] = (process.env.WALK_SEEDS ?? (isFull ? '1-4' : '1')).split('-').map(Number);
const steps = Number(process.env.WALK_STEPS ?? 150);
const only = process.env.WALK_ONLY?.split(',');

if (!process.env.HEADROOM) buildCli();
for (let seed = first; seed <= last; seed += 1) {
  test(`${steps} random steps from seed ${seed} keep the app working and every plan intact`, async (t) => {
    // The walk reports a page error itself, with its steps.
    const context = await launchBrowser(t, { expectsErrors: true });
    await walk(context, (await servePage(t)).url, { seed, steps, only });
  });
}
