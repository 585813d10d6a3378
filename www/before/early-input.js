// Handles input that arrives before the app listens. The app itself reads the texts of the prerendered form.
{
  const untilListening = new AbortController();
  const options = { signal: untilListening.signal };
  const isPrerendered = () => !('started' in document.documentElement.dataset);
  /** @type {File[]} */
  const waiting = [];

  /** @type {string[]} The IDs of the clicked controls. */
  const clicks = [];

  /** Drops the waiting files on the app. */
  const handOver = () => {
    if (waiting.length === 0) return;
    const dataTransfer = new DataTransfer();
    for (const file of waiting.splice(0)) dataTransfer.items.add(file);
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  };

  /** @param {ArrayLike<File>} files */
  const receive = (files) => {
    if (files.length === 0) return;
    waiting.push(...Array.from(files));
    // A file chooser may stay open while the app starts.
    if (untilListening.signal.aborted) handOver();
    else if (isPrerendered()) document.querySelector('.form-lead')?.replaceChildren('Your inventory opens as soon as Headroom has loaded.');
  };

  /** @param {DragEvent} event */
  const acceptFiles = (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') receive(event.dataTransfer.files);
  };

  /** @param {ClipboardEvent} event */
  const acceptPaste = ({ target, clipboardData }) => {
    if (!clipboardData || target instanceof HTMLInputElement) return;
    const text = clipboardData.getData('text/plain');
    receive(text.trim() ? [new File([text], 'pasted text')] : clipboardData.files);
  };

  const picker = Object.assign(document.createElement('input'), { type: 'file', multiple: true });
  picker.addEventListener('change', () => receive(picker.files ?? []));

  /** @param {MouseEvent} event */
  const pickFiles = ({ target }) => {
    if (isPrerendered() && target instanceof Element && target.closest('.picks-files')) picker.click();
  };

  /** @param {MouseEvent} event */
  const holdClick = ({ target }) => {
    const control = target instanceof Element && target.closest('[data-fail], #board-switch, #calculation, #share-example, #export-hints, #help, .vm-sizes-add > [id]');
    if (!control || !isPrerendered()) return;
    clicks.push(control.id);
    control.classList.toggle('is-chosen');
    control.closest('.verdict-picture')?.querySelector('p')?.replaceChildren('The board follows as soon as Headroom has loaded.');
  };

  /** Repeats the clicks in the app, which renders between them. */
  const replay = () => {
    const id = clicks.shift();
    if (!id) return;
    document.getElementById(id)?.click();
    setTimeout(replay);
  };

  /** A link leaves the example, and its view has to wait for the app. */
  const showProgress = () => {
    if (isPrerendered()) document.documentElement.toggleAttribute('data-opening', location.hash.length > 1);
  };

  /** The example's answers do not describe an edited form. */
  const markOutdated = () => {
    if (!isPrerendered()) return;
    for (const card of document.querySelectorAll('.three-answers > .card')) card.classList.add('stale');
    document.querySelector('.verdict .word')?.replaceChildren('Outdated');
    document.querySelector('.verdict-card h2')?.setAttribute('aria-label', 'Outdated');
  };

  /**
   * An empty count removes a size, as its button does in the app.
   * @param {MouseEvent} event
   */
  const clearRow = ({ target }) => {
    const count = target instanceof Element && target.closest('.vm-sizes-row > button')?.parentElement?.querySelector('input');
    if (!count || !isPrerendered()) return;
    count.value = '';
    markOutdated();
  };

  addEventListener('dragover', acceptFiles, options);
  addEventListener('drop', acceptFiles, options);
  addEventListener('paste', acceptPaste, options);
  addEventListener('click', pickFiles, options);
  addEventListener('click', holdClick, options);
  addEventListener('click', clearRow, options);
  addEventListener('hashchange', showProgress, options);
  addEventListener('input', markOutdated, options);
  addEventListener('app-listening', () => {
    untilListening.abort();
    handOver();
    setTimeout(replay);
  });
}
