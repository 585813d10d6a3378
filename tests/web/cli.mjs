// The CLI, for tests that compare another route with it.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { repository } from './harness.mjs';

/** The folder with the native programs. */
export const built = join(process.env.CARGO_TARGET_DIR ?? join(repository, 'target'), 'debug');
/** The options that run a program and capture its text. */
export const captured = { cwd: repository, encoding: 'utf8', maxBuffer: 1 << 28 };

/** Builds the CLI. With an example selected, Cargo uses the features of the tests and reuses their build. */
export function buildCli() {
  execFileSync('cargo', ['build', '--quiet', '--workspace', '--bin', 'headroom', '--example', 'inventory-samples'], captured);
}

/** What the CLI prints for these arguments and this input. `HEADROOM` selects another build. */
export const headroom = (args, input) => execFileSync(process.env.HEADROOM ?? join(built, 'headroom'), args, { ...captured, input, stdio: 'pipe' });

/** The importers' samples. `sets` has the files that are imported together. */
export const inventorySamples = () => JSON.parse(execFileSync(join(built, 'examples/inventory-samples'), captured));
