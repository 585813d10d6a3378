#!/usr/bin/env node
// Runs the tests of a program compiled for wasm32-wasip1: `node wasi-runner.mjs <program.wasm> [arguments]`.
// Each test runs in an instance of its own, so a panic, which ends a program there, ends one test; as many run at
// once as there are processors. Tests see the environment, the folder they are started in, the repository, and the
// folders named by HEADROOM_CORPUS and TMPDIR; nothing else.
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads';

// Where V8 calls the functions of node:wasi directly, Node.js 20 leaves a damaged heap: some programs end in a
// segmentation fault, mostly after the last test, and always the same ones. By the usual way none does. A V8 without
// the flag ignores it.
setFlagsFromString('--no-turbo-fast-api-calls');

// node:wasi announces that it is experimental; that is no news about the program under test.
const announce = process.emitWarning;
process.emitWarning = (warning, ...rest) => {
  if (!String(warning).includes('WASI')) announce.call(process, warning, ...rest);
};
const { WASI } = await import('node:wasi');

const repository = dirname(dirname(fileURLToPath(import.meta.url)));
const preopens = { '.': process.cwd() };
for (const folder of [repository, process.env.HEADROOM_CORPUS, tmpdir()]) {
  if (folder && existsSync(folder)) preopens[folder] = folder;
}

if (isMainThread) await runAll(process.argv[2], process.argv.slice(3));
else await answer(workerData);

/** Runs every test that the arguments select, and prints those that fail. */
async function runAll(program, args) {
  const module = await WebAssembly.compile(readFileSync(program));
  const folder = mkdtempSync(join(tmpdir(), 'headroom-wasi-'));
  const listed = await run(module, [program, ...args, '--list', '--format', 'terse'], join(folder, 'list'));
  const names = [...listed.output.matchAll(/^(.*): test$/gm)].map(([, name]) => name);
  const waiting = [...names];
  const failed = [];
  const work = (number) => new Promise((done, fail) => {
    const worker = new Worker(fileURLToPath(import.meta.url), { workerData: { module, program, output: join(folder, `${number}`) } });
    const next = () => (waiting.length ? worker.postMessage(waiting.shift()) : worker.terminate().then(done));
    worker.on('error', fail);
    worker.on('message', ({ name, isRight, output }) => {
      if (!isRight) {
        failed.push(name);
        console.log(`\n---- ${name} ----\n${output}`);
      }
      next();
    });
    next();
  });
  await Promise.all(Array.from({ length: Math.min(availableParallelism(), names.length) }, (_, number) => work(number)));
  rmSync(folder, { recursive: true });
  for (const name of failed) console.log(`test ${name} ... FAILED`);
  console.log(`test result: ${failed.length ? 'FAILED' : 'ok'}. ${names.length - failed.length} passed; ${failed.length} failed`);
  if (failed.length || !listed.isRight) process.exitCode = 101;
}

/** Runs the tests that the main thread names, one after the other. */
async function answer({ module, program, output }) {
  parentPort.on('message', async (name) => {
    parentPort.postMessage({ name, ...(await run(module, [program, '--exact', name, '--nocapture'], output)) });
  });
}

/** Runs the program once: whether it ended well, and what it printed, which goes through a file. */
async function run(module, args, path) {
  const file = openSync(path, 'w');
  let isRight = false;
  let trap = '';
  try {
    const env = { ...process.env, TMPDIR: tmpdir() };
    const wasi = new WASI({ version: 'preview1', args, env, preopens, returnOnExit: true, stdout: file, stderr: file });
    isRight = wasi.start(await WebAssembly.instantiate(module, { wasi_snapshot_preview1: wasi.wasiImport })) === 0;
  } catch (error) {
    trap = `${error.stack}\n`;
  }
  closeSync(file);
  return { isRight, output: readFileSync(path, 'utf8') + trap };
}
