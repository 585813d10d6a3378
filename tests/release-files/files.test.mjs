// Unpacks the release files in HEADROOM_RELEASE. The Linux CLI runs in a root folder without
// libraries, and the Windows CLI under Wine. Both must match the development build.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { unsafeExport } from '../web/sample-plans.mjs';
import { rvtools } from '../web/workbook.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const target = resolve(here, '../..', process.env.CARGO_TARGET_DIR ?? 'target');
const developmentCli = resolve(process.env.HEADROOM ?? join(target, 'debug/headroom'));
assert.ok(process.env.HEADROOM_RELEASE, 'Set HEADROOM_RELEASE to the folder that `cargo xtask release` wrote.');
const release = resolve(process.env.HEADROOM_RELEASE);

const scratch = mkdtempSync(join(tmpdir(), 'headroom-release-'));
after(() => rmSync(scratch, { recursive: true, force: true }));

const env = {
  ...process.env,
  PATH: `${process.env.PATH}:/usr/sbin`,
  LC_ALL: 'C.UTF-8',
  WINEPREFIX: join(scratch, 'wine'),
  WINEDEBUG: '-all',
  // Wine must not download .NET or a browser engine, or add entries to the user's menu.
  WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  DISPLAY: '',
};

/** The libraries that Windows 10 and Windows Server 2016 include. */
const WINDOWS_LIBRARY = /^(advapi32|api-ms-win-core-[\w-]+|bcrypt|bcryptprimitives|kernel32|msvcrt|ntdll|psapi|shell32|user32|userenv|ws2_32)\.dll$/i;

/** The folder of all inputs and outputs. No single Windows code page has all of its letters. */
const DATA = 'Büro Łódź é 東';

/** Each command with its exit status. `@` is the data folder. */
const COMMANDS = [
  [0, 'assess @/Zürich.xlsx'],
  [0, 'assess @/Zürich.xlsx --format json --advice --restarts'],
  [1, 'assess @/Zürich.xlsx --require 1 --format junit --output @/résultat.xml'],
  [0, 'assess @/*.csv --save @/plan-é.json'],
  [0, 'assess @/plan-é.json --set hosts[].reserveMib=6GiB --save @/plan-é.json'],
  [2, 'assess @/*.csv --output @/vms.csv'],
  [0, 'what-if @/plan-?.json --drain hôte1 --script @/drain.ps1'],
  [0, 'size @/plan-é.json --host 512GB,32 --exclude h* --format json'],
  [0, 'link @/plan-é.json'],
  [0, 'fleet @/fleet.xlsx --format csv --output @/fleet.txt'],
  [0, 'estimate --memory 64GiB --link-speed 25G --format json'],
];

function run([program, ...words], options = {}) {
  const result = spawnSync(program, words, { env, encoding: 'utf8', maxBuffer: 1 << 26, ...options });
  assert.ifError(result.error);
  return result;
}

function succeed(command, options) {
  const { status, stdout, stderr } = run(command, options);
  assert.equal(status, 0, `${command.join(' ')}\n${stdout}${stderr}`);
  return stdout;
}

/** The options of a test that needs these commands to work. In CI, it fails without them. */
function needs(...commands) {
  const failing = commands.find(([program, ...words]) => spawnSync(program, words, { env }).status !== 0);
  return { skip: process.env.CI !== 'true' && failing !== undefined && `“${failing.join(' ')}” does not work here` };
}

const newFolder = () => mkdtempSync(join(scratch, 'folder-'));

function releaseFile(suffix) {
  const names = readdirSync(release).filter((name) => name.endsWith(suffix));
  assert.equal(names.length, 1, `files that end with ${suffix}`);
  return join(release, names[0]);
}

function unpack(suffix) {
  const cwd = newFolder();
  succeed([...(suffix.endsWith('.zip') ? ['unzip'] : ['tar', '-xzf']), releaseFile(suffix)], { cwd });
  return cwd;
}

/** What each of the commands prints, and the content of each file afterward. */
function answers(cli, cwd, separator = '/') {
  const data = join(cwd, DATA);
  mkdirSync(data);
  writeFileSync(join(data, 'Zürich.xlsx'), unsafeExport().buffer);
  writeFileSync(join(data, 'fleet.xlsx'), rvtools(480, 4));
  writeFileSync(join(data, 'hosts.csv'), 'Host,Memory (GiB),Cores\nhôte1,64,8\nhôte2,64,8\nhôte3,64,8\n');
  writeFileSync(join(data, 'vms.csv'), 'VM,Memory (GiB),vCPUs,Host\nbüro,16,2,hôte1\ndb,24,4,hôte2\nhub,8,2,hôte3\n');
  const found = {};
  for (const [expected, line] of COMMANDS) {
    const words = line.split(' ').map((word) => word.replace('@/', DATA + separator));
    const { status, stdout, stderr } = run([...cli, ...words], { cwd });
    assert.equal(status, expected, `${line}\n${stderr}`);
    found[line] = { stdout, stderr: stderr.replaceAll(separator, '/') };
  }
  for (const name of readdirSync(data)) found[name] = readFileSync(join(data, name), 'latin1');
  return found;
}

/** Checks that `serve` has the files of the released site. */
async function checkWebApp([program, ...words], cwd) {
  const site = unpack('-site.tar.gz');
  const server = spawn(program, [...words, 'serve', '--port', '0'], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  try {
    const [line] = await Promise.race([once(server.stdout, 'data'), ended]);
    const address = /http:\/\/127\.0\.0\.1:\d+\//.exec(line)?.[0];
    assert.ok(address, `serve gave ${line}`);
    const modules = readdirSync(site).filter((name) => name.endsWith('.wasm'));
    assert.notEqual(modules.length, 0);
    for (const name of ['index.html', ...modules]) {
      const served = await (await fetch(address + name)).arrayBuffer();
      assert.ok(readFileSync(join(site, name)).equals(Buffer.from(served)), name);
    }
  } finally {
    server.kill('SIGKILL');
    await ended;
  }
}

test('every file has its checksum', () => {
  const lines = succeed(['sha256sum', '--check', '--strict', 'SHA256SUMS'], { cwd: release });
  assert.equal(lines.trim().split('\n').length, readdirSync(release).length - 1);
  assert.ok(lines.includes('headroom.html: OK'));
});

test('the npm package installs from its file', needs(['npm', '--version']), () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, 'package.json'), '{}');
  succeed(['npm', 'install', '--offline', '--no-audit', '--no-fund', releaseFile('.tgz')], { cwd });
  succeed([process.execPath, '--input-type=module', '--eval', "import { overview } from 'headroom';"], { cwd });
});

const chroot = process.getuid() === 0 ? ['chroot'] : ['unshare', '--map-root-user', 'chroot'];

test('the Linux CLI works in a root folder without libraries', needs([...chroot, '/', 'true']), async () => {
  const root = unpack('-x86_64-linux.tar.gz');
  assert.deepEqual(readdirSync(root).sort(), ['LICENSE-APACHE', 'LICENSE-MIT', 'headroom']);
  const cli = [...chroot, root, '/headroom'];
  assert.deepEqual(answers(cli, root), answers([developmentCli], newFolder()));
  await checkWebApp(cli, root);
});

const windowsTools = [['unzip', '-v'], ['x86_64-w64-mingw32-gcc', '--version']];

test('the Windows CLI imports only libraries of Windows, and has 8 MiB of stack', needs(...windowsTools), () => {
  const headers = succeed(['x86_64-w64-mingw32-objdump', '-p', 'headroom.exe'], { cwd: unpack('-x86_64-windows.zip') });
  const libraries = headers.match(/(?<=DLL Name: )\S+/g);
  assert.deepEqual(libraries.filter((name) => !WINDOWS_LIBRARY.test(name)), []);
  assert.match(headers, /SizeOfStackReserve\s+0+800000\n/);
});

test('under Wine, the Windows CLI gives the answers of Linux', needs(...windowsTools, ['wine', '--version']), async () => {
  const cwd = unpack('-x86_64-windows.zip');
  succeed(['x86_64-w64-mingw32-gcc', '-shared', join(here, 'process-prng.c'), '-o', 'bcryptprimitives.dll', '-lbcrypt'], { cwd });
  mkdirSync(env.WINEPREFIX);
  // Wine's services start once, and without pipes, which they would keep open.
  succeed(['wineserver', '--persistent=120'], { stdio: 'ignore' });
  try {
    succeed(['wine', 'wineboot'], { stdio: 'ignore' });
    const cli = ['wine', 'headroom.exe'];
    const expected = answers([developmentCli], newFolder());
    assert.deepEqual(answers(cli, cwd, '\\'), expected);
    const absolute = `Z:${join(cwd, DATA, 'z*.XLSX').replaceAll('/', '\\')}`;
    assert.equal(succeed([...cli, 'assess', absolute], { cwd }), expected['assess @/Zürich.xlsx'].stdout);
    await checkWebApp(cli, cwd);
  } finally {
    // This ends only the processes of the test's own prefix.
    run(['wineserver', '--kill']);
    run(['wineserver', '--wait']);
  }
});
