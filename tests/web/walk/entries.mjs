// What the walk has entered, and the checks that none of it is lost or miscounted.
import assert from 'node:assert/strict';

/** The texts that were entered into saved plans. Each is unique, so that it can be found. */
export class Entries {
  #entries = [];

  /**
   * Records a text. `field` is `name`, `cell`, `note` or `price`. It belongs to the plans and reports that have it now.
   * A text that reached none is no entry, as in a plan from a link.
   */
  add(state, field, text) {
    const stored = Object.entries(state.plans).concat(Object.entries(state.reports));
    for (const [id] of stored.filter(([, content]) => content.includes(text))) this.#entries.push({ id, field, text });
  }

  /** Asserts that each entry is still stored. The fields in `replaced` may be gone from the plans in `changed`. */
  check(state, changed, replaced) {
    const isStored = ({ id, text }) => [state.plans[id], state.reports[id],
      ...Object.entries(state.versions).filter(([key]) => key.startsWith(`${id}.`)).map(([, content]) => content),
    ].some((content) => content?.includes(text));
    const mayBeGone = ({ id, field }) => !(id in state.plans || id in state.reports)
      || (replaced.includes(field) && (changed.includes(id) || id in state.reports));
    assert.deepEqual(this.#entries.filter((entry) => !isStored(entry) && !mayBeGone(entry)), [], 'An entered value is lost.');
    this.#entries = this.#entries.filter(isStored);
  }
}

/** Asserts that the shopping list has what the menus of the decisions say, and nothing else. */
export function checkShopping({ decisions, items }) {
  const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
  const chosen = (name) => decisions.filter(([cluster]) => cluster === name).map(([, label]) => label);
  const isOption = (label) => /^Option \d+: /.test(label);
  for (const name of new Set(decisions.map(([cluster]) => cluster))) {
    const [labels, own] = [chosen(name), items.filter(([cluster]) => cluster === name)];
    if (labels.some(isOption)) continue;
    const message = `The list for ${name} has ${JSON.stringify(own)}, but the decision is “${labels}”.`;
    const hosts = labels.flatMap((label) => [...label.matchAll(/(\d+) hosts? of /g)].map(([, count]) => Number(count)));
    assert.equal(sum(own.filter(([, item]) => item.startsWith('Host with')).map(([, , count]) => Number(count))), sum(hosts), message);
    const memory = labels.flatMap((label) => /\badd ([\d,.]+ [GT]iB)/i.exec(label)?.[1] ?? []);
    assert.deepEqual(own.flatMap(([, item]) => /^Memory upgrade of (.*) for/.exec(item)?.[1] ?? []).sort(), memory.sort(), message);
    if (labels.every((label) => /^(No change|No decision|Select one)$/.test(label))) assert.deepEqual(own, [], message);
  }
  for (const [names] of items.filter(([cluster]) => chosen(cluster).length === 0)) {
    const labels = names.split(/, | and /).map((name) => chosen(name).find(isOption));
    assert.ok(labels[0] && labels.every((label) => label === labels[0]), `${names} share a row without the same decision.`);
  }
}
