// Programs written against the TypeScript types of earlier releases compile against the npm package.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const built = join(process.env.CARGO_TARGET_DIR ?? join(here, '../../target'), 'js');

for (const release of ['1', '2', '3', '0.2.0', '0.3.0']) {
  test(`the types of release ${release} compile`, async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'headroom-released-'));
    t.after(() => rm(folder, { recursive: true, force: true }));
    const installed = join(folder, 'node_modules/headroom');
    await mkdir(installed, { recursive: true });
    for (const name of ['package.json', 'headroom.d.ts']) await copyFile(join(built, name), join(installed, name));
    await writeFile(join(folder, 'package.json'), '{ "type": "module" }\n');
    await copyFile(join(here, `types/released-${release}.ts`), join(folder, 'program.ts'));

    const tsc = join(here, 'node_modules/typescript/bin/tsc');
    const options = ['--noEmit', '--strict', '--target', 'es2022', '--module', 'nodenext', '--types', ''];
    const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, ...options, 'program.ts'], { cwd: folder, encoding: 'utf8' });
    assert.equal(status, 0, stdout + stderr);
  });
}
