// Lists the features, and how each interface provides them.

/** @typedef {import('./page-timer.mjs').Step} Step */

/**
 * @typedef {object} Feature
 * @property {string} name
 * @property {Parameters<import('./inputs.mjs').Cluster['write']>[0][]} [files] the inputs, by default the plan
 * @property {string[]} [cli] the arguments before the files
 * @property {[string, ...unknown[]]} [js] the function, and its arguments after the input
 * @property {boolean} [sameOutput] whether the CLI prints exactly what the function returns
 * @property {Step[]} [web] the steps, of which the last one is timed
 */

const GIB = 1024;

const OVERVIEW = { answer: '#view.is-overview .verdict-card:not(.pending) output.verdict' };
const VERDICT = { ...OVERVIEW, isFirstAnswer: true };
/** Opens the plan, and leaves the overview so that its searches end. */
const OPEN_PLAN = [VERDICT, { route: 'plan', answer: '#view.is-plan' }];

/**
 * @param {string} route
 * @param {string} answer a selector within the view
 * @returns {Step[]}
 */
const view = (route, answer) => [...OPEN_PLAN, { route, answer: `#view:not(.is-plan) ${answer}` }];

/** @param {string} action */
const hostDown = (action) => view(`down&failed=3&action=${action}`, '#answer');

/**
 * @param {string} type the type of the change, which is also the CLI's option
 * @param {string} value
 * @param {object} fields
 * @param {Step[]} [web]
 * @returns {Feature}
 */
const whatIf = (type, value, fields, web) => ({ name: type, cli: ['what-if', `--${type}=${value}`], js: ['whatIf', [{ type, ...fields }]], web });

/** @type {Feature[]} */
export const FEATURES = [
  { name: 'verdict', cli: ['assess'], js: ['failoverCapacity'], web: [VERDICT] },
  { name: 'choices', cli: ['assess', '--format=overview'], js: ['overview'], sameOutput: true, web: [{ ...OVERVIEW, ignored: '#fixes' }] },
  { name: 'advice', cli: ['assess', '--advice'], js: ['assess', { advice: true }], web: [OVERVIEW] },
  { name: 'placement', cli: ['export', 'placement'], js: ['exportFile', 'placement'], sameOutput: true, web: view('placement', 'h2.big') },
  whatIf('add-vms', '5,16GiB,4', { count: 5, memoryMib: 16 * GIB, vcpus: 4 }, view('add&rows=5:16:4', '#answer')),
  whatIf('remove-vm', 'vm0020', { vm: 'vm0020' }),
  whatIf('resize-vm', 'vm0020,48GiB,4', { vm: 'vm0020', memoryMib: 48 * GIB, vcpus: 4 }),
  whatIf('add-hosts', '1,1024GiB,64', { count: 1, memoryMib: 1024 * GIB, cores: 64 }, [
    OVERVIEW,
    { click: 'More: More hosts like', answer: '#view.is-preview' },
  ]),
  whatIf('resize-host', 'host03,2048GiB,64', { host: 'host03', memoryMib: 2048 * GIB, cores: 64 }),
  whatIf('drain', 'host03', { host: 'host03' }, hostDown('drain')),
  whatIf('retire', 'host03', { host: 'host03' }, hostDown('retire')),
  whatIf('fail', 'host03', { host: 'host03' }, hostDown('fail')),
  { name: 'patch-window', cli: ['assess', '--schedule'], js: ['exportFile', 'schedule'], web: view('maintenance', 'h2.big') },
  {
    name: 'sizing',
    cli: ['size', '--format=json', '--host=1024GiB,64'],
    js: ['size', { hosts: [{ memoryMib: 1024 * GIB, cores: 64 }] }],
    sameOutput: true,
    web: view('size&memory=1024&cores=64', '.sizing-status'),
  },
  {
    name: 'platforms',
    cli: ['assess', '--platforms'],
    web: [...view('rules', '#platforms'), { click: 'Other platforms', answer: '#platforms table' }],
  },
  { name: 'report-json', cli: ['assess', '--format=json'], js: ['assess'], sameOutput: true },
  {
    name: 'report-markdown',
    cli: ['export', 'report'],
    js: ['exportFile', 'report'],
    sameOutput: true,
    web: [...OPEN_PLAN, { click: 'Export…', answer: 'dialog[open]' }, { click: 'Save: Report, Markdown', answer: '[data-downloaded]' }],
  },
  { name: 'report-print', web: view('short', 'h2.big') },
  { name: 'import-csv', files: ['hosts.csv', 'vms.csv'], cli: ['export', 'plan'], js: ['openText'], web: [VERDICT] },
  { name: 'import-rvtools-csv', files: ['RVTools_tabvInfo.csv', 'RVTools_tabvHost.csv'], cli: ['export', 'plan'], js: ['openText'], web: [VERDICT] },
  { name: 'import-rvtools-xlsx', files: ['rvtools.xlsx'], cli: ['export', 'plan'], web: [VERDICT] },
  {
    name: 'update',
    files: ['plan.json', 'hosts.csv', 'later-vms.csv'],
    cli: ['assess'],
    js: ['openText'],
    web: [...OPEN_PLAN, { answer: '.update-changes' }],
  },
];
