// Runs the site's own scripts from one file. A page on disk cannot fetch files, import modules or start module
// workers, so the build turns each module into a function, and embeds the WebAssembly files with gzip and Base64.
// In WebKit, its workers cannot read a Blob or a File, so they get only bytes.

/** The importer refuses a longer file, so the rest is not read. The inventory worker has the same limit. */
const MAX_FILE_BYTES = 33 << 20;

/**
 * What a module gets in place of imports and the network.
 * @typedef {object} Scope
 * @property {(name: string) => object} require
 * @property {object} exports
 * @property {(address: URL) => Promise<Response>} fetch
 * @property {typeof Worker | undefined} Worker
 */
/** @typedef {Record<string, (scope: Scope) => Promise<void>>} Modules */

/**
 * Runs a module after those that it imports. Workers get this function as text, so it must use nothing else here.
 * @param {Modules} modules
 * @param {string} entry
 * @param {(name: string) => Uint8Array<ArrayBuffer>} readFile Returns an embedded file, still compressed.
 * @param {typeof Worker} [workerClass]
 */
function run(modules, entry, readFile, workerClass) {
  /** @type {Scope['fetch']} */
  const fetch = async (address) => {
    const file = readFile(address.pathname.slice(1));
    const bytes = new Response(file).body?.pipeThrough(new DecompressionStream('gzip'));
    return new Response(bytes, { headers: { 'content-type': 'application/wasm' } });
  };
  /** @type {Record<string, object>} */
  const loaded = {};
  /** @type {Scope['require']} */
  const require = (name) => {
    if (!loaded[name]) {
      loaded[name] = {};
      void modules[name]({ require, exports: loaded[name], fetch, Worker: workerClass });
    }
    return loaded[name];
  };
  require(entry);
}

/** @param {Modules} modules */
function start(modules) {
  const elements = [...document.querySelectorAll('script[type="application/gzip"]')];
  const texts = new Map(elements.map((element) => [element.id, element.textContent ?? '']));
  /** @type {Record<string, Uint8Array<ArrayBuffer>>} */
  const decoded = {};
  /** @param {string} name */
  const readFile = (name) => {
    decoded[name] ??= decodeBase64(texts.get(name) ?? '');
    return decoded[name];
  };

  const functions = Object.entries(modules).map(([name, body]) => `'${name}': ${body}`);
  const workerScript = `'use strict';
    addEventListener('message', ({ data }) => (${run})({ ${functions} }, data.entry, (name) => data.files[name]), { once: true });`;
  const workerAddress = URL.createObjectURL(new Blob([workerScript], { type: 'text/javascript' }));

  class EmbeddedWorker extends Worker {
    /** Keeps the messages in order while files are read. */
    #sent = Promise.resolve();

    /** @param {string | URL} address The script that the hosted site would start. */
    constructor(address) {
      super(workerAddress);
      const entry = new URL(address).pathname.slice(1);
      const names = [...texts.keys()].filter((name) => name.includes('inventory') === entry.includes('inventory'));
      super.postMessage({ entry, files: Object.fromEntries(names.map((name) => [name, readFile(name)])) });
    }

    /**
     * @override
     * @param {unknown} message
     */
    postMessage(message) {
      const send = async () => super.postMessage(await withFileContents(message));
      this.#sent = this.#sent.then(send).catch((error) => {
        this.dispatchEvent(new ErrorEvent('error', { error, message: String(error) }));
      });
    }
  }
  run(modules, 'main.js', readFile, EmbeddedWorker);
}

/**
 * Replaces each File in a message with its name and content.
 * @param {unknown} value
 * @returns {Promise<unknown>}
 */
async function withFileContents(value) {
  if (value instanceof File) return { name: value.name, content: await value.slice(0, MAX_FILE_BYTES).arrayBuffer() };
  return Array.isArray(value) ? Promise.all(value.map(withFileContents)) : value;
}

/** @param {string} text */
function decodeBase64(text) {
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let index = 0; index < bytes.length; index += 1) bytes[index] = characters.charCodeAt(index);
  return bytes;
}

start({ /* @modules@ */ });
