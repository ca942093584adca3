import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { go, hasGoToolchain } from '../../../lib/runtime/build/go-command.ts'
import type { Bundle } from '../../../lib/runtime/program/bundle.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { readProgram } from '../../support/program-files.ts'
import { bundleOrThrow, setUpHarness } from '../sandbox/harness.ts'
import { recordGo } from './record-go.ts'

const { sandbox } = await setUpHarness()
const names = ['main.go', 'kit/kit.go']
const readSource = (name: string) => readProgram(`go/every-statement/${name}`)
const inputs = [0, 1, 2, 3, 4]

function createModule(convert = (text: string) => text) {
  const sources = Object.fromEntries(names.map((name) => [name, convert(readSource(name))]))
  return createTempDir({ 'go.mod': 'module statements\n\ngo 1.27\n', ...sources })
}

/** Runs the native build. `ran` has the part of each line that is in a block that ran, with spaces for the rest. */
async function runWithCoverage(folder: string, n: number) {
  const GOCOVERDIR = createTempDir()
  const input = [{ type: 'init' }, { type: 'run', n }].map((body) => `${JSON.stringify({ body })}\n`).join('')
  const env = { ...process.env, GOCOVERDIR }
  const stdout = execFileSync(path.join(folder, 'covered.exe'), { input, env, encoding: 'utf8' })
  const profile = path.join(GOCOVERDIR, 'profile.txt')
  await go(['tool', 'covdata', 'textfmt', '-i', GOCOVERDIR, '-o', profile], folder, {})
  const blocks = [
    ...readFileSync(profile, 'utf8').matchAll(/^statements\/(.+):(\d+)\.(\d+),(\d+)\.(\d+) \d+ 1$/gm),
  ].map(([, name, ...numbers]) => {
    const [firstLine = 0, firstColumn = 0, lastLine = 0, lastColumn = 0] = numbers.map(Number)
    return { name, from: firstLine * 1000 + firstColumn, to: lastLine * 1000 + lastColumn }
  })
  const lines = names.flatMap((name) =>
    readSource(name)
      .split('\n')
      .map((text, index) => {
        // Go counts columns in bytes.
        const locate = (column: number) => (index + 1) * 1000 + Buffer.byteLength(text.slice(0, column)) + 1
        const isCovered = (column: number) =>
          blocks.some(
            (block) => block.name === name && block.from <= locate(column) && locate(column) < block.to,
          )
        const startsBlock = blocks.some(
          (block) => block.name === name && Math.floor(block.from / 1000) === index + 1,
        )
        return {
          id: `${name}:${index + 1}: ${text.trim()}`,
          name,
          line: index + 1,
          text,
          isCovered,
          startsBlock,
        }
      }),
  )
  return { lines, steps: JSON.parse(stdout.trim().split('\n')[1] ?? '').body.steps }
}

async function record(bundle: Bundle, n: number) {
  const operations = [{ at: 5, client: 'c1', node: 'n1', body: { type: 'run', n } }]
  const { trace, recording, listMarked } = await recordGo(sandbox, bundle, { nodes: ['n1'], operations })
  return {
    marked: recording.calls.flatMap(listMarked),
    lastCall: recording.calls.at(-1),
    steps: indexTrace(trace).operations.at(-1)?.reply?.body.steps,
  }
}

describe.skipIf(!(await hasGoToolchain()))('the lines that ran in Go', { timeout: 600_000 }, () => {
  let covered: Awaited<ReturnType<typeof runWithCoverage>>[]
  beforeAll(async () => {
    const folder = createModule()
    await go(['build', '-buildvcs=false', '-cover', '-o', 'covered.exe', '.'], folder, {})
    covered = await Promise.all(inputs.map((n) => runWithCoverage(folder, n)))
  }, 600_000)

  it.each([
    ['LF', undefined],
    ['CRLF and a BOM', (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ])('are those of `go build -cover`, in files with %s', async (_, convert) => {
    const folder = createModule(convert)
    const bundle = await bundleOrThrow(path.join(folder, 'main.go'))
    for (const [n, { lines, steps }] of covered.entries()) {
      const { marked, lastCall, ...recorded } = await record(bundle, n)
      expect(recorded.steps).toEqual(steps)

      const isAt = (name: string, line: number) => (other: { file: string; line: number }) =>
        other.line === line && other.file === path.join(folder, name)
      const expected = lines.filter(({ text, isCovered, startsBlock }, row) => {
        if (/^\s*(\w+:|\/\/.*|.* \/\/ later)$/.test(text) && !text.includes('default:')) return false
        // These lines have no covered code. Their block starts on the next line, unless it's empty.
        if (/^\s*(case |default:|\{$|func .*\{\}$)/.test(text)) {
          const next = lines[row + 1]
          const indent = next?.text.search(/\S/) ?? 0
          return indent > text.search(/\S/) ? next?.isCovered(indent) : startsBlock
        }
        return [...text.replace(/\belse\b/, '    ').matchAll(/\w/g)].some(({ index }) => isCovered(index))
      })
      expect(
        lines.filter(({ name, line }) => marked.some(isAt(name, line))).map(({ id }) => id),
        `n = ${n}`,
      ).toEqual(expected.map(({ id }) => id))

      const parts = lines.flatMap(({ id, name, line, isCovered }) =>
        (lastCall?.lines.find(isAt(name, line))?.statements ?? []).map(({ column, hasStarted }) => ({
          id,
          column,
          hasStarted,
          isCovered: isCovered(column),
        })),
      )
      expect(parts.length).toBeGreaterThan(3)
      expect(
        parts.filter(({ hasStarted, isCovered }) => hasStarted !== isCovered),
        `n = ${n}`,
      ).toEqual([])
    }
  })
})
