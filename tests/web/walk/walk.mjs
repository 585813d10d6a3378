// Takes random steps in the app, and checks after each one what must always hold.
import assert from 'node:assert/strict';
import { headroom } from '../cli.mjs';
import { Entries, checkShopping } from './entries.mjs';
import { install } from './in-page.mjs';
import { seeded } from './inputs.mjs';
import { STEPS } from './steps.mjs';

const verdicts = new Map();

/** What the CLI prints for a plan file or a link, also if it finds errors. */
function cliOutput(args, input) {
  try {
    return headroom([...args, '-'], input);
  } catch (error) {
    if (error.status !== 2) throw error;
    return error.stdout;
  }
}

/** The CLI's status and headline, or nothing for a plan with errors. */
function cliVerdict(input) {
  if (!verdicts.has(input)) verdicts.set(input, JSON.parse(cliOutput(['assess', '--format', 'overview'], input) || '{}').now);
  return verdicts.get(input);
}

/** The app, as the steps use it. */
class App {
  /** What the user has done, for the report of a failure. */
  actions = [];
  errors = [];
  entries = new Entries();
  #names = 0;
  #other;

  constructor(page, seed) {
    [this.page, this.random] = [page, seeded(seed)];
    this.#watch(page);
  }

  #watch(page) {
    page.on('pageerror', (error) => this.errors.push(error.message));
    page.on('console', (message) => message.type() === 'error' && this.errors.push(message.text()));
    page.on('dialog', (dialog) => dialog.accept());
  }

  /** Runs `work` in a second tab, which stays open. It gets this object, with that tab as its page. */
  async inOtherTab(work) {
    const own = this.page;
    if (!this.#other) {
      this.#other = await own.context().newPage();
      this.#watch(this.#other);
      await this.#other.addInitScript(install);
      await this.#other.goto(own.url().split('#')[0]);
    }
    this.page = this.#other;
    this.log('in the other tab:');
    try {
      await this.call('idle');
      const result = await work(this);
      await this.call('closeDialogs');
      return result;
    } finally {
      this.page = own;
      this.log('back in the first tab:');
    }
  }

  log(action) {
    this.actions.push(`  ${action}`);
  }

  call(name, ...values) {
    return this.page.evaluate(([name, values]) => globalThis.walk[name](...values), [name, values]);
  }

  async click(selector, pattern = '') {
    const name = await this.call('click', selector, pattern, this.random.next());
    if (name !== undefined) this.log(`click “${name}”`);
    return name;
  }

  async select(selector) {
    this.log(`select ${await this.call('select', selector, this.random.next(), this.random.next())}`);
  }

  async type(id, text) {
    this.log(`type ${JSON.stringify(text)} into ${id}`);
    await this.page.keyboard.type(text);
  }

  async paste(id, text) {
    this.log(`paste ${JSON.stringify(text)} into ${id}`);
    await this.call('paste', text);
  }

  async reload() {
    this.log('reload');
    await this.page.reload();
  }

  newName() {
    this.#names += 1;
    return `n${this.#names}x`;
  }

  linkTo(plan) {
    return plan && /#\S+/.exec(cliOutput(['link'], plan))?.[0];
  }

  /** Checks the actions since the last state, which only look. */
  look() {
    return this.check({});
  }

  /** Checks the actions since the last state, and returns the new one. */
  async check({ changes, deletes = [], check, replaces = ['cell'], enters = [] }) {
    await this.#other?.evaluate(() => globalThis.walk.idle());
    const [before, after] = [this.state, await this.call('state')];
    assert.deepEqual(this.errors, [], 'The page has an error.');
    assert.ok(after.isResponding, 'The app does not respond.');
    const allowed = changes?.(after) ?? [];
    for (const id of new Set([...Object.keys(before.plans), ...Object.keys(after.plans)])) {
      if (!(id in after.plans)) assert.ok(deletes.includes(id), `The plan ${id} is gone.`);
      else if (!allowed.includes(id)) assert.equal(after.plans[id], before.plans[id], `The plan ${id} has changed.`);
    }
    if (after.id && after.view) assert.ok(after.id in after.plans, 'The open plan is not saved.');
    check?.(after);
    checkVerdict(after);
    this.entries.check(after, allowed, replaces);
    for (const [field, text] of enters) this.entries.add(after, field, text);
    if (after.shopping) checkShopping(after.shopping);
    this.state = after;
    return after;
  }

  /** Undoes and redoes the edit between these states, with the keyboard or the buttons. */
  async checkUndo(before, after) {
    const isClear = before.id && before.id === after.id && !before.hasInvalidInput && !after.hasInvalidInput;
    if (!isClear || before.plans[before.id] === after.plans[before.id]) return;
    for (const [name, keys, expected] of [['Undo', 'Control+z', before], ['Redo', 'Control+y', after]].slice(0, this.random.pick([1, 2, 2]))) {
      if (this.random.chance(0.5)) {
        this.log(`press ${keys}`);
        await this.page.keyboard.press(keys);
      } else {
        await this.click('.top button', `^${name}$`);
      }
      const check = (state) => assert.equal(state.plans[before.id], expected.plans[before.id], `${name} has not restored the plan.`);
      await this.check({ changes: () => [before.id], check });
    }
  }
}

function checkVerdict({ id, link, plans, view, status, headline, hasInvalidInput }) {
  const input = link ? `#${link}` : plans[id];
  // The first screen shows an example, and invalid text makes the verdict outdated.
  if (!input || !status || view === 'new' || hasInvalidInput) return;
  const expected = cliVerdict(input);
  const key = { 'No verdict': undefined, Standalone: 'not-applicable', 'No VMs': 'not-applicable' };
  assert.equal(status in key ? key[status] : status.toLowerCase().replace(' ', '-'), expected?.status, `The CLI gives another status for ${input}`);
  if (!headline || !expected || headline === expected.headline) return;
  // For a cluster that needs a placement, the text leads with that condition, unlike the JSON.
  const text = cliOutput(['assess'], input).replace(/\s+/g, ' ');
  assert.ok(text.includes(` ${status}: ${headline}`), `The CLI does not say “${headline}” for ${input}`);
}

/**
 * Walks through the app at `url` in a new page of `context`, from empty storage. An error lists the actions.
 * `only` has the names of the steps to take, if not all.
 */
export async function walk(context, url, { seed, steps, only }) {
  const page = await context.newPage();
  await page.addInitScript(install);
  const app = new App(page, seed);
  const choices = STEPS.filter(([name]) => only?.includes(name) ?? true).flatMap((step) => Array(step[1]).fill(step));
  let count = 0;
  try {
    await page.goto(url);
    app.state = await app.call('state');
    while (count < steps) {
      const [name, , run] = app.random.pick(choices);
      const start = app.actions.push(`${count + 1}. ${name}`);
      const result = await run(app);
      if (app.actions.length === start) {
        app.actions.pop();
        continue;
      }
      await app.call('closeDialogs');
      const [before, after] = [app.state, await app.check(result ?? {})];
      if (result?.isEdit && app.random.chance(0.4)) await app.checkUndo(before, after);
      count += 1;
    }
  } catch (cause) {
    throw new Error(`Seed ${seed} failed in step ${count + 1}, after these actions:\n${app.actions.join('\n')}\n\n${cause.message}`, { cause });
  } finally {
    await Promise.all(context.pages().filter((open) => open.url().startsWith(url)).map((open) => open.close()));
  }
}
