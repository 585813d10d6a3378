// Runs in the web app, and times one action until its answer is painted.

/**
 * @typedef {object} Step
 * @property {string} [route] the view to open, with its inputs
 * @property {string} [click] the start of the label of the button or fold to click. Without this and `route`, the step waits for files.
 * @property {string} answer a selector that matches once the answer has appeared
 * @property {string} [ignored] the selector of a part of the view that need not be complete
 * @property {boolean} [isFirstAnswer] whether to stop although other parts of the view are still being calculated
 */

/**
 * Takes a step, and returns the seconds until the last change of the page. It confirms the import dialog at once.
 * @param {Step} step
 * @returns {Promise<number>}
 */
export async function timeStep({ route, click, answer, ignored, isFirstAnswer }) {
  // Longer than the app's delay before it starts a calculation.
  const QUIET_MS = 300;
  const POLL_MS = 50;
  /** @param {string} selector */
  const find = (selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));
  /** @param {string} selector */
  const findAll = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]).filter(isTimed);
  /** @param {Element} element */
  const isTimed = (element) => !(ignored && element.closest(ignored));
  const isCalculating = () =>
    findAll('.pending, .is-stale, .loading-view, [aria-busy=true]').length > 0 ||
    findAll('.state').some((state) => state.textContent?.startsWith('Calculating'));
  const control = click && findAll('button, summary').find((element) => (element.ariaLabel ?? element.textContent)?.startsWith(click));
  if (click && !control) throw new Error(`The page has no control “${click}”.`);

  let start = performance.now();
  let painted = start;
  let unpainted = 0;
  let isAnswered = false;
  /** @type {HTMLElement | null} */
  let confirmed = null;
  const onChange = () => {
    if (isAnswered && isFirstAnswer) return;
    isAnswered = Boolean(find(answer));
    const confirm = find('dialog.import[open] .primary:enabled');
    if (confirm && confirm !== confirmed) {
      confirmed = confirm;
      confirm.click();
    }
    unpainted += 1;
    requestAnimationFrame(() =>
      setTimeout(() => {
        painted = performance.now();
        unpainted -= 1;
      }),
    );
  };
  // The top bar and the notices are left out, because they also change when the plan is saved.
  const observer = new MutationObserver((records) => {
    const elements = records.map(({ target }) => (target instanceof Element ? target : target.parentElement));
    if (!isAnswered || elements.some((element) => element?.closest('main, dialog') && isTimed(element))) onChange();
  });
  observer.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
  const { createObjectURL } = URL;
  URL.createObjectURL = (file) => {
    document.body.dataset.downloaded = '';
    return createObjectURL(file);
  };

  if (route) location.hash = `${location.hash.split('&/')[0]}&/${route}`;
  else if (control) control.click();
  else start = await new Promise((picked) => addEventListener('change', () => picked(performance.now()), { capture: true, once: true }));

  const isSettled = () => !isCalculating() && performance.now() - painted > QUIET_MS;
  while (!isAnswered || unpainted > 0 || !(isFirstAnswer || isSettled())) await new Promise((next) => setTimeout(next, POLL_MS));
  observer.disconnect();
  URL.createObjectURL = createObjectURL;
  return (painted - start) / 1000;
}
