// Chromium and Firefox through Puppeteer, for the tests that run in both.
import puppeteer from 'puppeteer-core';
import { chromiumProgram, failOnPageError, firefoxProgram } from './harness.mjs';

const OPTIONS = {
  Chromium: () => ({ executablePath: chromiumProgram(), args: ['--no-sandbox', '--disable-gpu'] }),
  Firefox: () => ({ browser: 'firefox', executablePath: firefoxProgram() }),
};

export const BROWSERS = Object.keys(OPTIONS);

/**
 * Starts one of `BROWSERS`, which ends with the test `t`. An error in one of its pages fails that test, unless it
 * matches `expectedError`.
 */
export async function launch(t, name, { expectedError, ...options } = {}) {
  const fail = failOnPageError();
  const browser = await puppeteer.launch({ ...OPTIONS[name](), headless: true, defaultViewport: { width: 1440, height: 900 }, ...options });
  t.after(() => browser.connected && browser.close());
  return {
    close: () => browser.close(),
    newPage: async () => (await browser.newPage()).on('pageerror', (error) => expectedError?.test(error.message) || fail(error)),
  };
}
