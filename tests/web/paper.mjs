// Reads what the browser prints.
import { getDocumentProxy } from 'unpdf';
import { settled } from './harness.mjs';

/** The open view on A4: the size and the text of each page. */
export async function pdfPages(page) {
  await settled(page);
  const pdf = await getDocumentProxy(new Uint8Array(await page.pdf({ format: 'A4' })));
  const numbers = Array.from({ length: pdf.numPages }, (_, at) => at + 1);
  return Promise.all(numbers.map(async (number) => {
    const sheet = await pdf.getPage(number);
    const { items } = await sheet.getTextContent();
    return { size: sheet.view.slice(2).map(Math.round), text: items.map(({ str, hasEOL }) => str + (hasEOL ? '\n' : '')).join('') };
  }));
}

/** The text of some pages, without line breaks. */
export const inOneLine = (pages) => pages.map(({ text }) => text).join('\n').replace(/\s+/g, ' ');

/** Adds every appendix to the open report. */
export async function includeAppendices(page) {
  const boxes = page.getByRole('group', { name: 'Appendices' }).getByRole('checkbox');
  const folded = page.locator('details:not([open]) > summary', { hasText: 'Appendices' });
  await boxes.first().or(folded).waitFor();
  if (await folded.count()) await folded.click();
  for (const box of await boxes.all()) await box.check();
}
