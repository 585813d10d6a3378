// Reads and operates the sizing.

/** @typedef {import('playwright-core').Page} Page */

/** Waits until every column has its result. @param {Page} page */
export const calculated = (page) => page.locator('.sizing-line .state').getByText(/^For /).waitFor({ timeout: 60_000 });

/** Opens or closes the optional inputs. @param {Page} page */
export const toggleSettings = (page) => page.locator('.sizing-shared summary').click();

/** Opens or closes the fold below the table. @param {Page} page */
export const toggleDetails = (page) => page.locator('.sizing-details > summary').click();

/**
 * Selects the source of the VMs, the target or the storage by its key.
 * @param {Page} page
 * @param {'source' | 'failures' | 'storage'} input
 * @param {string} key
 */
export const choose = (page, input, key) => page.locator(`#sizing-${input}`).selectOption(key);

/**
 * The cells of each column by their labels, folded ones included, once all are calculated.
 * @param {Page} page
 * @returns {Promise<Record<string, string>[]>}
 */
export async function columns(page) {
  await calculated(page);
  const read = (/** @type {HTMLTableElement[]} */ tables) => {
    const found = new Map();
    for (const table of tables) {
      for (const header of [...table.rows[0].cells].slice(1)) {
        const name = (header.querySelector('.sizing-name') ?? header).firstChild.textContent;
        const column = found.get(name) ?? {
          name,
          platform: header.querySelector('[id^=sizing-platforms]')?.selectedOptions[0].text,
          Hosts: header.querySelector('.sizing-hosts').textContent,
        };
        for (const { cells } of table.tBodies[0].rows) {
          const cell = cells[header.cellIndex];
          column[cells[0].textContent] = (cell.querySelector('.sizing-status, .sizing-cost > p') ?? cell).textContent.trim();
          column.Reason ??= cell.querySelector('.sizing-reason')?.textContent;
        }
        found.set(name, column);
      }
    }
    return [...found.values()];
  };
  return page.locator('.sizing-options table.sizing-table').evaluateAll(read);
}
