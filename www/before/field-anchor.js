// Keeps the focused field of the cluster form in place on a narrow screen, where the answers above it change their
// height with each keystroke. CSS scroll anchoring cannot do that near the top of the page.
{
  const isStacked = matchMedia('screen and (width < 70rem)');
  /** @type {{field: Element, form: HTMLElement, inWindow: number, inPage: number} | undefined} */
  let anchor;

  const scroller = () => {
    const main = document.querySelector('main');
    return main && getComputedStyle(main).overflowY === 'auto' ? main : document.documentElement;
  };

  /** @param {Element} field */
  const positionOf = (field) => {
    const { top } = field.getBoundingClientRect();
    return { inWindow: top, inPage: top + scroller().scrollTop };
  };

  /** Scrolls by as much as the layout has moved the field. At the top of the page, the form is shifted instead. */
  const hold = () => {
    if (!anchor || anchor.field !== document.activeElement || !isStacked.matches) return;
    const { field, form, inWindow, inPage } = anchor;
    const now = positionOf(field);
    if (Math.abs(now.inPage - inPage) >= 1 && inWindow > 0 && inWindow < innerHeight) {
      const gap = Number.parseFloat(form.style.getPropertyValue('--anchor-gap')) || 0;
      const scrollTop = now.inPage - gap - inWindow;
      form.style.setProperty('--anchor-gap', `${Math.max(0, -scrollTop)}px`);
      scroller().scrollTop = scrollTop;
    }
    // Scrolling rounds to whole pixels, and those errors must not add up.
    const held = positionOf(field);
    anchor.inPage = held.inPage;
    if (Math.abs(held.inWindow - inWindow) >= 1) anchor.inWindow = held.inWindow;
  };

  const contents = new MutationObserver(() => requestAnimationFrame(hold));

  addEventListener('focusin', ({ target }) => {
    contents.disconnect();
    if (!(target instanceof Element)) return;
    const form = target.closest('.quick-form');
    if (!(form instanceof HTMLElement && isStacked.matches)) return;
    anchor = { field: target, form, ...positionOf(target) };
    contents.observe(document.body, { childList: true, characterData: true, attributeFilter: ['class'], subtree: true });
  });
  addEventListener('scroll', hold, { capture: true, passive: true });
}
