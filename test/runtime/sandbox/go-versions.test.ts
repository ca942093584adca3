import { chmodSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { assertGoInstalled } from '../../../lib/course/workspace/go-module.ts'
import { buildGo, buildNative, parseGoErrors } from '../../../lib/runtime/build/go-build.ts'
import { createTempDir } from '../../cli/workbench.ts'

afterEach(() => vi.unstubAllEnvs())

/** Puts a fake toolchain on the PATH, and returns its program. The file `builds` gets the version at each build. */
function installFakeGo(version: string, { failsToSwitch = false } = {}): string {
  const folder = createTempDir({
    'main.go': '',
    builds: '',
    'lib/wasm/wasm_exec.js': '',
    go: `#!/bin/sh
case "$1 $2" in
  'version ') echo 'go version ${version} linux/amd64' ;;
  'env -json') ${failsToSwitch} && exit 1; echo '{ "GOROOT": "'$PWD'", "GOCACHE": "'$PWD'", "GOMODCACHE": "/modules", "GOVERSION": "${version}" }' ;;
  'list -deps') echo '{ "Name": "main", "Dir": "'$PWD'" }' ;;
  'build -o') printf '${version}' >> builds; : > "$3" ;;
esac`,
  })
  chmodSync(path.join(folder, 'go'), 0o755)
  vi.stubEnv('PATH', folder)
  return path.join(folder, 'main.go')
}

describe.skipIf(process.platform === 'win32')('a Go build', () => {
  it.each(['go1.27.0', 'go1.28rc1', 'go1.100.0'])('runs with %s', async (version) => {
    const file = installFakeGo(version)
    expect(await buildGo(file)).toMatchObject({ kind: 'built' })
    expect(readFileSync(path.join(file, '../builds'), 'utf8')).toBe(version)
    expect(assertGoInstalled).not.toThrow()
  })

  it.each<[string, (file: string) => Promise<unknown>]>([
    ['for the simulator', buildGo],
    ['for --race', (file) => buildNative(file, `${file}.exe`, { detectsRaces: true, onExit() {} })],
    ['for a workspace', async () => assertGoInstalled()],
  ])("%s isn't attempted with an older Go", async (_, build) => {
    const file = installFakeGo('go1.26.8')
    await expect(build(file)).rejects.toMatchObject({
      code: 'old-go',
      message: 'Go 1.26 is too old for the workbench. Install Go 1.27 or later from https://go.dev/dl.',
      exitCode: 3,
    })
    expect(readFileSync(path.join(file, '../builds'), 'utf8')).toBe('')
  })

  it("doesn't blame the program if an older Go can't download the version in go.mod", async () => {
    const file = installFakeGo('go1.26.8', { failsToSwitch: true })
    await expect(buildGo(file)).rejects.toMatchObject({ code: 'old-go', exitCode: 3 })
  })

  it('reports a toolchain that lacks wasm_exec.js', async () => {
    const file = installFakeGo('go1.27.0')
    rmSync(path.join(file, '../lib'), { recursive: true })
    await expect(buildGo(file)).rejects.toMatchObject({ code: 'no-wasm-exec', exitCode: 3 })
  })

  it("tells a Go that can't start from a missing one", async () => {
    const folder = createTempDir({ 'main.go': '', go: '#!/missing/shell' })
    chmodSync(path.join(folder, 'go'), 0o755)
    vi.stubEnv('PATH', folder)
    await expect(buildGo(path.join(folder, 'main.go'))).rejects.toMatchObject({
      code: 'broken-go',
      exitCode: 3,
    })
  })

  it("doesn't blame the program if Go is missing", async () => {
    const folder = createTempDir({ 'main.go': '' })
    vi.stubEnv('PATH', folder)
    await expect(buildGo(path.join(folder, 'main.go'))).rejects.toMatchObject({ code: 'no-go', exitCode: 3 })
  })
})

it.each([
  ['missing go.sum entry; to add:\n\tgo get echo', 'missing go.sum entry; to add: go get echo'],
  ['not enough arguments\n\thave ()\n\twant (int)', 'not enough arguments; have (); want (int)'],
])('keeps the indented lines of the build error %j', async (error, expected) => {
  const { message } = await parseGoErrors(`./main.go:2:3: ${error}\n`, 'main.go', () => false)
  expect(message).toBe(`main.go:2:3: ${expected}.`)
})
