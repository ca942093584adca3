import { chmodSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { buildGo, parseGoErrors } from '../../../lib/runtime/build/go-build.ts'
import { createTempDir } from '../../cli/workbench.ts'

afterEach(() => vi.unstubAllEnvs())

/** Builds with a fake toolchain. Unless GOTOOLCHAIN is local, it switches to `downloaded`, which has no wasm_exec.js. */
async function buildWith(version: string, downloaded = '') {
  const folder = createTempDir({
    'main.go': '',
    builds: '',
    'lib/wasm/wasm_exec.js': '',
    'gossip-workbench/keep': '',
    go: `#!/bin/sh
root=$PWD version=${version}
if [ -n '${downloaded}' ] && [ "$GOTOOLCHAIN" != local ]; then root=$PWD/downloaded version=${downloaded}; fi
case "$1 $2" in
  'env -json') echo '{ "GOROOT": "'$root'", "GOCACHE": "'$PWD'", "GOMODCACHE": "/modules", "GOVERSION": "'$version'" }' ;;
  'build -o') printf $version >> builds; : > "$3" ;;
esac`,
  })
  chmodSync(path.join(folder, 'go'), 0o755)
  vi.stubEnv('PATH', folder)
  vi.stubEnv('GOTOOLCHAIN', 'auto')
  const { kind } = await buildGo(path.join(folder, 'main.go')).catch(({ code }) => ({ kind: code }))
  return [kind, readFileSync(path.join(folder, 'builds'), 'utf8').trim()]
}

describe.skipIf(process.platform === 'win32')('a Go build', () => {
  it('runs with the oldest supported version', async () => {
    expect(await buildWith('go1.21.0')).toEqual(['built', 'go1.21.0'])
  })

  it("isn't attempted with a version that the simulator doesn't support", async () => {
    expect(await buildWith('go1.20.14')).toEqual(['old-go', ''])
  })

  it('uses a newer installed version if the downloaded one has no wasm_exec.js', async () => {
    expect(await buildWith('go1.21.13', 'go1.21.9')).toEqual(['built', 'go1.21.13'])
  })

  it('reports a missing wasm_exec.js if the installed version may be too old for go.mod', async () => {
    expect(await buildWith('go1.22.0', 'go1.23.0')).toEqual(['no-wasm-exec', ''])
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
