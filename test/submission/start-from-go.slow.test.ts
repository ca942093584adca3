import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { allTasks } from '../../lib/course/track/load.ts'
import { requireTask } from '../../lib/course/track/resolve-task.ts'
import { solutionFile } from '../../lib/course/track/solutions.ts'
import { readHistory, readStub } from '../../lib/course/track/stubs.ts'
import { taskFilePath } from '../../lib/course/workspace/workspace.ts'
import { hasGoToolchain } from '../../lib/runtime/build/go-command.ts'
import { buildStartingProgram } from '../../lib/submission/start-from/start-from.ts'
import { createTempDir, track } from '../cli/workbench.ts'
import { readGoModule } from '../support/go-module.ts'

type Files = Record<string, string>

const getTask = (number: string) => requireTask(track, number, '.')
const getStub = (number: string) => readStub(getTask(number), 'go')
const edit = (source: string, code = '// Mine.') => source.replace(/^\tif err := n\.Run/m, `\t${code}\n\n$&`)
const editStub = (number: string, code?: string) => edit(getStub(number), code)
/** The stub of 4.0.0, whose handlers are closures in `main`. */
const getOldStub = (number: string) =>
  readHistory(getTask(number), 'go').findLast((text) => !text.includes('type server')) ?? ''
const getSolution = (number: string) => readFileSync(solutionFile(getTask(number), 'go'), 'utf8')
const listHandlers = (source: string) =>
  [...source.matchAll(/^\t[\w.]+\.Handle\("(\w+)"/gm)].map(([, type]) => type).sort()

/** `files` are relative to the folder of the program for `from`. */
function start(from: string, to: string, files: Files) {
  const home = dirname(taskFilePath({ folder: '' }, getTask(from), 'go'))
  const placed = Object.entries(files).map(([name, text]) => [join(home, name), text])
  const folder = createTempDir({ ...readGoModule(), ...Object.fromEntries(placed) })
  const getFile = (number: string) => taskFilePath({ folder }, getTask(number), 'go')
  return buildStartingProgram(getFile(from), getFile(to), getTask(from), getTask(to))
}

const library = 'maelstrom "github.com/jepsen-io/maelstrom/demo/go"'

/** A G-Set whose main.go doesn't import JSON, and whose `merge` handler is the only user of a variable. */
const server = {
  'main.go': `package main

import (
	"log"

	${library}
)

func main() {
	s := &server{node: maelstrom.NewNode()}
	merge := s.ack
	s.node.Handle("add", s.ack)
	s.node.Handle("merge", merge)
	// s.node.Handle("remove", s.ack)
	s.node.Handle("read", s.ack)
	log.Fatal(s.node.Run())
}
`,
  'server.go': `package main

import ${library}

type server struct{ node *maelstrom.Node }

func (s *server) ack(msg maelstrom.Message) error { return nil }

func pickPeers() {}
`,
}

const wrapped = (types: string) => `package main

import (
	"crypto/rand"

	${library}
)

var n, random = maelstrom.NewNode(), rand.Reader

func main() {
	for _, kind := range []string{${types}} {
		n.Handle(kind, nil)
	}
	n.Run()
}
`

const shared = {
  '../handlers/handlers.go': `package handlers\n\nfunc Add(n Node) { n.Handle("digest", nil) }\n`,
  'main.go': editStub('2.3', 'handlers.Add(n)').replace('"log"', '"gossip/handlers"\n\t$&'),
}

it.skipIf(!(await hasGoToolchain()))('gives programs that pass go vet and gofmt', async () => {
  const cases: [string, string, Files][] = [
    ...allTasks(track).flatMap(({ number, builds, startsFrom }) =>
      builds.flatMap((from) =>
        [editStub(from), ...(from === startsFrom ? [edit(getOldStub(from)), getSolution(from)] : [])].map(
          (text): [string, string, Files] => [from, number, { 'main.go': text }],
        ),
      ),
    ),
    ['1.1', '1.3', { 'main.go': edit(getOldStub('1.1')) }],
    ['4.1', '4.2', server],
    ['1.1', '2.3', { 'main.go': wrapped('"topology", "broadcast", "read"') }],
  ]
  const module = readGoModule()
  for (const [index, [from, to, sources]] of cases.entries()) {
    const { kind, text, files = [] } = await start(from, to, sources)
    expect(kind, `${from} to ${to}`).not.toBe('commented')
    const handlers = listHandlers(text)
    expect(handlers).toEqual([...new Set(handlers)])
    const { 'main.go': source = '' } = sources
    if (!source.includes('range []string'))
      expect(handlers).toEqual(expect.arrayContaining(listHandlers(getStub(to))))
    if (source === editStub(from)) expect(text.split('\n', 3)).toEqual(getStub(to).split('\n', 3))
    const lines = text.replace(/_old(?=")|(?<=handle\w+)Old/g, '').split('\n')
    expect(lines).toEqual(expect.arrayContaining(source.split('\n').slice(3)))
    for (const file of [{ path: 'main.go', text }, ...files])
      module[`go-tasks/p${index}/${file.path}`] = file.text
  }
  module['go-tasks/commented/main.go'] = (
    await start('4.1', '4.2', { ...server, 'go.mod': 'module mine' })
  ).text
  const cwd = join(createTempDir(module), 'go-tasks')
  execFileSync('go', ['vet', './...'], { cwd })
  expect(
    spawnSync('gofmt', ['-d', ...cases.map((_, index) => `p${index}`)], { cwd, encoding: 'utf8' }).stdout,
  ).toBe('')
})

it('replaces the handler of a changed request, and brings the rest of the package', async () => {
  const { kind, text, files } = await start('4.1', '4.2', server)
  expect(kind).toBe('merged')
  expect(listHandlers(text)).toEqual(['add', 'init', 'merge', 'merge_old', 'read', 'remove'])
  expect(text).toContain('s.node.Handle("merge_old", merge)')
  expect(text).toContain('`json:"remove_set"`')
  expect(files).toEqual([{ path: 'server.go', text: server['server.go'] }])
})

it('adds methods to a program that has a server, under the names that the hints use', async () => {
  const { text } = await start('4.1', '4.2', { 'main.go': getSolution('4.1') })
  expect(text).toContain('n.Handle("merge_old", s.handleMergeOld)')
  expect(text).toContain('n.Handle("merge", s.handleMerge)')
  expect(text).toMatch(/\) handleMerge\(.*\n(\t.*\n)*.*`json:"remove_set"`/)
  expect(text).toMatch(/\) handleRemove\(.*^\treturn s\.node\.Reply\(.*"remove_ok"/ms)
})

it('adds a closure if another file uses the name of the method', async () => {
  const other = 'package main\n\nvar _ = (*server).handleMerge\n'
  const { text } = await start('4.1', '4.2', { 'main.go': editStub('4.1'), 'other.go': other })
  expect(text).toContain('n.Handle("merge_old", s.handleMerge)')
  expect(text).toContain('n.Handle("merge", func(')
})

it.each([
  ['methods', editStub('3.1'), 'func (s *server) pickPeers(count int)'],
  ['closures', edit(getOldStub('3.1')), 'func pickPeers(n *maelstrom.Node, count int)'],
])("gives a program of %s the stub's helper", async (_, program, signature) => {
  expect((await start('3.1', '3.3', { 'main.go': program })).text).toContain(signature)
})

it("decodes a request whose handler needs the stub's state, and leaves the rest in a comment", async () => {
  const { text } = await start('1.1', '2.1', { 'main.go': editStub('1.1') })
  expect(text).toMatch(/^\t\tFanout int .*^\t\/\/ s\.fanout = .*"Not written yet: handle configure\."/ms)
})

it('only copies a program that lacks nothing, and leaves other programs in its folder behind', async () => {
  const text = wrapped('"topology", "broadcast", "read"')
  expect(await start('1.1', '1.2', { 'main.go': text, 'other.go': text })).toEqual({
    kind: 'copied',
    text,
    files: [],
  })
})

it('gives the same result for a file with a byte order mark and CRLF', async () => {
  const toCrlf = (text: string) => text.replaceAll('\n', '\r\n')
  const { text } = await start('1.1', '2.3', { 'main.go': editStub('1.1') })
  expect((await start('1.1', '2.3', { 'main.go': `\ufeff${toCrlf(editStub('1.1'))}` })).text).toBe(
    toCrlf(text),
  )
})

it.each<[string, Files]>([
  ['a missing handler', { 'main.go': editStub('2.3').replace('"read"', '"other"') }],
  ["a message with the new request's name", { 'main.go': editStub('2.3', 'n.Handle("digest", nil)') }],
  ['that message in a package of its own', shared],
  ['that message behind a variable', { 'main.go': wrapped('"broadcast", "read", "configure", "digest"') }],
  ['a Run that may not be the node', { 'main.go': editStub('2.3').replace('n.Run()', 'app.Run()') }],
  [
    'an embedded file',
    { 'main.go': editStub('2.3'), 'data.go': 'package main\n//go:embed a.txt\nvar a string' },
  ],
  ['a module of its own', { 'main.go': editStub('2.3'), 'go.mod': 'module mine' }],
  [
    'an internal package in its folder',
    {
      'main.go': editStub('2.3').replace('"log"', '"gossip/2.3-gossip-timer/internal/set"'),
      'internal/set/set.go': 'package set',
    },
  ],
])('keeps the whole stub, and the code in a comment, if the program has %s', async (_, files) => {
  const result = await start('2.3', '2.4', files)
  expect(result).toEqual({ kind: 'commented', text: expect.stringContaining(getStub('2.4')) })
  for (const name of ['main.go', 'data.go'])
    for (const line of files[name]?.split('\n').slice(3).filter(Boolean) ?? [])
      expect(result.text).toContain(`// ${line}`)
})

it('keeps the whole stub if a new handler needs a package whose name is taken', async () => {
  const program = editStub('1.1').replace('"encoding/json"', 'json "x.test/codec"')
  expect((await start('1.1', '2.1', { 'main.go': program })).kind).toBe('commented')
})

it.each([
  ['this release', getStub('1.1')],
  ['4.0.0', getOldStub('1.1')],
])('rejects an untouched stub of %s', async (_, stub) => {
  await expect(start('1.1', '1.2', { 'main.go': stub })).rejects.toThrow("haven't written any code")
})
