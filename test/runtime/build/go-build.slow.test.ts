import { readFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { findThrowSite } from '../../../lib/analysis/explain/throw-site.ts'
import { grade } from '../../../lib/grading/grade/grade.ts'
import { buildGo, buildNative } from '../../../lib/runtime/build/go-build.ts'
import { go, hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import { ioPatches } from '../../../lib/runtime/build/go-io-patches.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { addGoModule, findCommentedLine } from '../../support/go-module.ts'
import { readTree } from '../../support/read-tree.ts'
import { request } from '../../support/run.ts'
import { recordGo } from '../recording/record-go.ts'
import { bundleOrThrow, setUpHarness } from '../sandbox/harness.ts'

// The real commands still run.
vi.mock('../../../lib/runtime/build/go-command.ts', { spy: true })

const harness = await setUpHarness()

const echo = `package main

import (
	"encoding/json"
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	n := maelstrom.NewNode()
	n.Handle("echo", func(msg maelstrom.Message) error {
		var request struct{ Echo json.RawMessage }
		json.Unmarshal(msg.Body, &request)
		return n.Reply(msg, map[string]any{"type": okType, "echo": request.Echo}) // replies
	})
	log.Fatal(n.Run())
}
`
const okType = '\nconst okType = "echo_ok"\n'
const empty = 'package main\n\nfunc main() {}\n'

const kit = `package kit

func Store(seen map[int]bool) {
	seen[1] = true // panics
}
`
const usesPackages = `package main

import (
	"log"

	"example.com/other"
	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
	"gossip/internal/kit"
)

func main() {
	n := maelstrom.NewNode()
	n.Handle("own", func(maelstrom.Message) error { panic("own") }) // panics
	n.Handle("shared", func(maelstrom.Message) error { kit.Store(nil); return nil })
	n.Handle("other", func(maelstrom.Message) error { other.Fail(); return nil }) // calls other
	log.Fatal(n.Run())
}
`
const packages = addGoModule({
  'node/main.go': usesPackages,
  'internal/kit/kit.go': kit,
  'other/go.mod': 'module example.com/other\n\ngo 1.27\n',
  'other/other.go': 'package other\n\nfunc Fail() {\n\tpanic("other")\n}\n',
})
packages['go.mod'] = `${packages['go.mod']?.replace(/^module .*/m, 'module gossip')}
require example.com/other v0.0.0
replace example.com/other => ./other
`

const listBuilds = () => vi.mocked(go).mock.calls.filter(([args]) => args.includes('-overlay'))

async function gradeEcho(file: string) {
  return (await grade({ ...(await harness.createGradeOptions('0.1')), file })).report
}

describe.skipIf(!(await hasGoToolchain()))('a Go build', { timeout: 600_000 }, () => {
  it.each(['a symbolic link', 'vendor/'])(
    "marks only the learner's module, and keeps a panic's file and line, with %s",
    async (variant) => {
      const real = createTempDir(packages)
      const folder = variant === 'vendor/' ? real : path.join(createTempDir(), 'link')
      if (folder === real) await go(['mod', 'vendor'], real, {})
      else symlinkSync(real, folder, 'junction')
      const before = readTree(real)
      const bundle = await bundleOrThrow(path.join(folder, 'node/main.go'))
      expect(readTree(real)).toEqual(before)

      const locations = {
        own: { file: 'main.go', line: findCommentedLine(usesPackages, 'panics') },
        shared: { file: '../internal/kit/kit.go', line: findCommentedLine(kit, 'panics') },
        other: { file: 'main.go', line: findCommentedLine(usesPackages, 'calls other') },
      }
      for (const [type, location] of Object.entries(locations)) {
        const changes = { nodes: ['n1'], operations: [request(5, 'n1', type)] }
        const { trace, recording, calls } = await recordGo(harness.sandbox, bundle, changes)
        expect(trace.end.kind === 'threw' && trace.end.location).toStrictEqual(location)
        expect(findThrowSite(calls)?.line).toMatchObject({
          ...location,
          file: path.join(folder, 'node', location.file),
        })
        expect(Object.keys(recording.sources).sort()).toEqual(
          ['internal/kit/kit.go', 'node/main.go'].map((name) => path.join(folder, name)),
        )
      }
    },
  )

  it('has markers only for the simulator', async () => {
    const folder = createTempDir({ 'main.go': empty })
    const file = path.join(folder, 'main.go')
    const program = path.join(folder, 'main.exe')
    expect(await buildNative(file, program, { detectsRaces: false, onExit() {} })).toBeUndefined()
    const binaries = [atob((await bundleOrThrow(file)).code), readFileSync(program, 'latin1')]
    expect(binaries.map((binary) => binary.includes('__workbench'))).toEqual([true, false])
  })

  it("shortens the jumps in Go's output, which stays as it is in the cache", async () => {
    const { code } = await bundleOrThrow(path.join(createTempDir({ 'main.go': empty }), 'main.go'))
    const output = listBuilds().at(-1)?.[0][2] ?? ''
    const cached = readFileSync(output.replace(/\.wasm-.*/, '.wasm'))
    const edits = Buffer.from(code, 'base64').filter((byte, index) => byte !== cached[index])
    // Even an empty program has the runtime's jumps. Editing one changes only its label.
    expect(edits.length).toBeGreaterThan(5000)
    expect(edits.length).toBeLessThan(50_000)
  })

  it("takes an error's column from the learner's source, and doesn't try without the patches", async () => {
    const line = 'func main() { x := 1; if x > 0 { x = missing } }'
    const folder = createTempDir({
      'go.mod': 'module a\n\ngo 1.27\n',
      'main.go': `package main\n\n${line}\n`,
    })
    vi.mocked(go).mockClear()
    expect(await buildGo(path.join(folder, 'main.go'))).toMatchObject({
      error: { message: `main.go:3:${line.indexOf('missing') + 1}: undefined: missing.` },
    })
    // One has the markers, and the other doesn't.
    expect(listBuilds()).toHaveLength(2)
  })

  it("leaves out patches that don't compile, and keeps the markers", async () => {
    ioPatches.push({ file: 'log/log.go', edits: [], additions: '\nvar _ = renamedHelper\n' })
    onTestFinished(() => void ioPatches.pop())
    const file = path.join(createTempDir(addGoModule({ 'main.go': echo + okType })), 'main.go')
    expect(await gradeEcho(file)).toMatchObject({ verdict: 'passed' })

    const bundle = await bundleOrThrow(file)
    expect(atob(bundle.code).includes('awaitInput')).toBe(false)
    const changes = { nodes: ['n1'], operations: [request(5, 'n1', 'echo')] }
    const { recording, listMarked } = await recordGo(harness.sandbox, bundle, changes)
    expect(recording.calls.flatMap(listMarked).map(({ line }) => line)).toContain(
      findCommentedLine(echo, 'replies'),
    )
  })

  it('adds the helpers of a program that shares its folder with another', async () => {
    const files = { '3a.go': echo, '3b.go': echo, 'util.go': `package main\n${okType}` }
    const folder = createTempDir(addGoModule(files))
    expect(await gradeEcho(path.join(folder, '3b.go'))).toMatchObject({ verdict: 'passed' })
  })

  it("ignores a broken file that a program doesn't need", async () => {
    const broken = 'package main\n\nvar count int = "none"\n'
    const folder = createTempDir(addGoModule({ '3a.go': empty, '3b.go': empty, 'notes.go': broken }))
    expect(await buildGo(path.join(folder, '3b.go'))).toMatchObject({ kind: 'built' })
  })
})
