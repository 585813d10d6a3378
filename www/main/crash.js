// A panic leaves the app unable to draw. This tells the user, and lets the app save its plans.
{
  let hasCrashed = false;

  /** @param {unknown} error */
  const report = (error) => {
    if (hasCrashed || !(error instanceof WebAssembly.RuntimeError)) return;
    hasCrashed = true;
    // The app cancels the event once everything is saved.
    const isSaved = !dispatchEvent(new Event('crash', { cancelable: true }));
    const title = 'Headroom has stopped working';
    const outcome = isSaved ? 'Your work is saved in this browser.' : 'Your latest changes may not be saved.';
    const dialog = Object.assign(document.createElement('dialog'), { role: 'alertdialog', ariaLabel: title });
    const buttons = Object.assign(document.createElement('div'), { className: 'dialog-buttons' });
    buttons.append(Object.assign(document.createElement('button'), { className: 'primary', textContent: 'Reload', onclick: () => location.reload() }));
    dialog.append(
      Object.assign(document.createElement('h2'), { textContent: title }),
      Object.assign(document.createElement('p'), { textContent: `${outcome} Reload the page to continue.` }),
      buttons,
    );
    document.body.append(dialog);
    dialog.showModal();
  };

  addEventListener('error', ({ error }) => report(error));
  addEventListener('unhandledrejection', ({ reason }) => report(reason));
}
