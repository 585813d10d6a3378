// The part of the random walk that runs in the page.

/** Defines `walk` before the app starts. It is sent as text, so it must use nothing else here. */
export function install() {
  /** Longer timers only dismiss messages or report delays. */
  const MAX_DELAY_MS = 400;
  const SPEED_UP = 10;
  const { setTimeout: start, clearTimeout: cancel } = globalThis;
  const [timers, requests] = [new Set(), new Map()];

  globalThis.setTimeout = (work, delay, ...values) => {
    if (delay > MAX_DELAY_MS) return start(work, delay, ...values);
    const id = start(() => {
      timers.delete(id);
      work(...values);
    }, (delay ?? 0) / SPEED_UP);
    timers.add(id);
    return id;
  };
  globalThis.clearTimeout = (id) => {
    timers.delete(id);
    cancel(id);
  };
  // Request 0 is the start of a worker. `worker.js` describes the messages.
  globalThis.Worker = class extends Worker {
    constructor(address, options) {
      super(address, options);
      if (!/\bload\b/.test(address)) requests.set(this, new Set([0]));
      this.addEventListener('message', ({ data }) => data?.[1] === true && requests.get(this)?.delete(data[0]));
    }

    postMessage(message) {
      if (Array.isArray(message)) requests.get(this)?.add(message[0]);
      super.postMessage(message);
    }

    terminate() {
      requests.delete(this);
      super.terminate();
    }
  };
  globalThis.print = () => {};

  const all = (selector) => [...document.querySelectorAll(selector)];
  const pause = () => new Promise((resume) => { start(resume, 4); });
  const isBusy = () => !('started' in document.documentElement.dataset) || timers.size > 0
    || [...requests.values()].some((open) => open.size > 0) || document.querySelector('.loading-view') !== null;

  /** Waits until no timer and no worker has anything left to do. */
  async function idle() {
    const deadline = Date.now() + 90_000;
    for (let quiet = 0; quiet < 3; quiet = isBusy() ? 0 : quiet + 1) {
      if (Date.now() > deadline) throw new Error('The app does not come to rest.');
      await pause();
    }
  }

  const stored = (prefix) => Object.fromEntries(
    Object.keys(localStorage).filter((key) => key.startsWith(prefix)).map((key) => [key.slice(prefix.length), localStorage.getItem(key)]),
  );

  /** The text of every saved plan by its ID. A cluster of a fleet has `FLEET-INDEX`. */
  function plans() {
    const clusters = Object.entries(stored('headroom.fleet.v2.'))
      .flatMap(([id, text]) => JSON.parse(text).plans.map((plan, index) => [`${id}-${index}`, plan]));
    return { ...Object.fromEntries(clusters), ...stored('headroom.plan.v2.') };
  }

  /** Whether the app still draws. The button names the theme, which each click changes. */
  async function responds() {
    const button = all('.menu button').find((item) => item.textContent.startsWith('Theme'));
    const before = button.textContent;
    button.click();
    for (let attempt = 0; attempt < 500 && button.textContent === before; attempt += 1) await (attempt ? pause() : null);
    return button.textContent !== before;
  }

  /** The overview shows the headline, and the top bar has it for screen readers. */
  function headline(verdict) {
    const afterStatus = [...verdict.childNodes].filter((node) => !node.querySelector?.('.word'));
    const nodes = verdict.querySelector('.word') ? afterStatus : verdict.querySelectorAll('.hidden');
    return Array.from(nodes, (node) => node.textContent).join('').trim();
  }

  const label = (element) => (element.ariaLabel ?? (element.id || element.textContent)).trim().slice(0, 60);

  /** One of the usable elements that match. `choice` is a number from 0 to 1. */
  function find(selector, pattern, choice) {
    const matches = all(selector).filter((element) => new RegExp(pattern).test(element.ariaLabel ?? element.textContent)
      && !element.matches(':disabled, [inert] *') && element.checkVisibility());
    return matches[Math.floor(choice * matches.length)];
  }

  /** The decisions of a client report as `[cluster, choice]`, and its list as `[cluster, item, quantity]`. */
  function shopping() {
    if (!document.querySelector('.shopping-list')) return undefined;
    const choice = (menu) => [menu.closest('tr').cells[0].textContent, menu.selectedOptions[0].textContent];
    const cells = (row) => [...row.cells].slice(0, 3).map((cell) => cell.textContent);
    return { decisions: all('.decisions select').map(choice), items: all('.shopping-list tbody tr').map(cells) };
  }

  globalThis.walk = {
    idle,

    async state() {
      await idle();
      const isResponding = await responds();
      const [place] = location.hash.slice(1).split(/(?:^|&)\//);
      const isShared = document.querySelector('.notice.shared') !== null;
      const verdict = document.querySelector('output.verdict');
      return {
        isResponding,
        id: isShared ? undefined : /(?:^|&)id=([^&]+)/.exec(place)?.[1],
        link: isShared ? place.split('&')[0] : undefined,
        view: /\bis-(\S+)/.exec(document.getElementById('view')?.className)?.[1],
        plans: plans(),
        versions: stored('headroom.version.v2.'),
        reports: stored('headroom.report.v2.'),
        shopping: shopping(),
        status: verdict && (verdict.querySelector('.word, .pill')?.textContent.trim() ?? 'No verdict'),
        headline: verdict && headline(verdict),
        hasInvalidInput: all('[aria-invalid=true], .outdated-banner').length > 0 || /Outdated/.test(verdict?.textContent),
      };
    },

    /** Clicks an element, and returns its label. */
    async click(selector, pattern, choice) {
      const element = find(selector, pattern, choice);
      if (!element) return undefined;
      const name = label(element);
      element.focus();
      element.click();
      await idle();
      return name;
    },

    /** Selects the text of an input, and returns its ID. */
    async focus(selector, choice) {
      document.activeElement?.blur();
      await idle();
      const input = find(selector, '', choice);
      input?.focus();
      input?.select();
      return input?.id;
    },

    /** Selects an option of a list, and returns both. */
    select(selector, choice, option) {
      const list = find(selector, '', choice);
      if (!list) return undefined;
      const options = [...list.options].filter((item) => !item.disabled);
      document.activeElement?.blur();
      list.focus();
      list.value = options[Math.floor(option * options.length)].value;
      for (const type of ['input', 'change']) list.dispatchEvent(new Event(type, { bubbles: true }));
      return `${list.id} = ${list.value}`;
    },

    async paste(text) {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }));
      await idle();
    },

    async openFiles(files) {
      const [transfer, input] = [new DataTransfer(), document.querySelector('.menu input[type=file]')];
      for (const [name, text] of files) transfer.items.add(new File([text], name));
      input.files = transfer.files;
      input.dispatchEvent(new Event('change', { bubbles: true }));
      await idle();
    },

    /** The index in the plan of each row that the table shows. */
    shownRows: () => all('.groups .row input[id$="---name"]').map((input) => Number(input.id.split('-')[1])),

    /** The center of an element, which is scrolled into view. */
    center(selector, choice) {
      const element = find(selector, '', choice);
      element?.scrollIntoView({ block: 'center' });
      const box = element?.getBoundingClientRect();
      return box && [box.x + box.width / 2, box.y + box.height / 2];
    },

    /** Makes the next download the result of `saved`. */
    catchDownload() {
      const create = URL.createObjectURL;
      globalThis.walk.saved = undefined;
      URL.createObjectURL = (blob) => {
        URL.createObjectURL = create;
        globalThis.walk.saved = blob.text();
        return create(blob);
      };
    },

    async closeDialogs() {
      for (const dialog of all('dialog[open]')) dialog.close();
      for (const menu of all('.menu[open]')) menu.open = false;
      await idle();
    },
  };
}
