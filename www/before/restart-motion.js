// After the user fails a host, moves its VMs on the board to where they restart.
{
  const DURATION_MS = 400;
  let isExpected = false;

  addEventListener('click', ({ target }) => {
    isExpected = target instanceof Element && target.matches('[data-fail][aria-pressed=false], #board-switch');
  }, true);

  addEventListener('board-drawn', () => {
    if (!isExpected || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const blocks = [...document.querySelectorAll('.board-row:not(.is-failed) [data-vms]')];
    // All are measured before the first one moves.
    const moves = blocks.flatMap((block) => {
      const vm = block.getAttribute('data-vms')?.split(' ')[0];
      const origin = block.closest('.board')?.querySelector(`.is-failed [data-vms~="${vm}"]`);
      return origin ? [{ block, from: origin.getBoundingClientRect(), to: block.getBoundingClientRect() }] : [];
    });
    isExpected = moves.length === 0;
    for (const { block, from, to } of moves) {
      const transform = [`translate(${from.x - to.x}px, ${from.y - to.y}px)`, 'none'];
      for (const part of [block, block.nextElementSibling?.closest('text')]) {
        part?.animate({ transform }, { duration: DURATION_MS, easing: 'ease-in-out' });
      }
    }
  });
}
