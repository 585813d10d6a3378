// Calls one function of the JavaScript module. It prints the result as the CLI would, and the seconds to standard error.
// Usage: node call-module.mjs MODULE_FOLDER '["FUNCTION", ARGUMENT…]' FILE…
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const THREAD_STATISTICS = '/proc/thread-self/schedstat';

/** The CPU seconds of this thread on Linux, and the elapsed ones elsewhere. Other threads optimize the module meanwhile. */
const clock = () => (existsSync(THREAD_STATISTICS) ? Number.parseInt(readFileSync(THREAD_STATISTICS, 'utf8'), 10) / 1e9 : performance.now() / 1e3);

const [folder, call, ...files] = process.argv.slice(2);
const [name, ...rest] = JSON.parse(call);
const core = await import(pathToFileURL(join(folder, 'headroom.js')).href);
await core.default({ module_or_path: readFileSync(join(folder, 'headroom_bg.wasm')) });
const contents = files.map((file) => readFileSync(file));
const input = name === 'openText' ? contents : JSON.parse(contents[0].toString());

try {
  const start = clock();
  const result = core[name](input, ...rest);
  const seconds = clock() - start;
  process.stdout.write(name === 'exportFile' ? (result?.text ?? '') : `${JSON.stringify(result, null, 2)}\n`);
  console.error(seconds);
} catch (error) {
  console.error(String(error));
  process.exitCode = 2;
}
