import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkWorkspace } from '../../lib/cli/commands/doctor/health-checks.ts'
import { toCliFailure } from '../../lib/cli/process/failure.ts'
import { decodeText } from '../../lib/common/decode-text.ts'
import { loadConcepts } from '../../lib/course/study/concepts.ts'
import { ContentError } from '../../lib/course/track/content-error.ts'
import {
  appendEntry,
  findJournalDamage,
  journalPath,
  syncAndReadJournal,
} from '../../lib/course/workspace/journal.ts'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'
import { contentError } from '../course/track/exercises.ts'
import { createTempDir, track } from './workbench.ts'

const entry = `${JSON.stringify({ kind: 'attempt', task: '1.1', at: '', verdict: 'passed', stars: 0, seed: 1 })}\n`
const second = entry.replace('1.1', '1.2')

function createJournal(content: string | Buffer) {
  const workspace = { folder: createTempDir({ '.workbench/gossip-workbench.txt': '' }) }
  writeFileSync(journalPath(workspace), content)
  return workspace
}

it.each([
  ['byte order marks', `\uFEFF${entry}\uFEFF${second}`, 2, undefined],
  ['an entry from a newer version', `${entry}{"kind":"badge"}\n`, 1, undefined],
  ['carriage returns', `${entry}${second}`.replaceAll('\n', '\r'), 2, undefined],
  ['no bytes', '', 0, { kind: 'erased' }],
  ['only zeros', '\0'.repeat(99), 0, { kind: 'erased' }],
  ['zeros before an entry', `${entry}\0\0\0${second}`, 2, { kind: 'invalid-lines', lines: [2] }],
  ['a torn line', `{"kind":"att\n${entry}`, 1, { kind: 'invalid-lines', lines: [1] }],
])('reads and diagnoses a journal with %s', (_, content, entries, damage) => {
  const workspace = createJournal(content)
  expect(syncAndReadJournal(workspace)).toHaveLength(entries)
  expect(findJournalDamage(journalPath(workspace))).toEqual(damage)
  expect(checkWorkspace(workspace.folder).kind).toBe(damage ? 'error' : 'ok')
})

const littleEndian = (text: string) => Buffer.from(text, 'utf16le')
const bigEndian = (text: string) => littleEndian(text).swap16()

describe.each([
  ['little-endian', littleEndian],
  ['big-endian', bigEndian],
])('%s UTF-16', (_, encodeUnmarked) => {
  const encode = (text: string) => encodeUnmarked(`\uFEFF${text}`)

  it('is decoded in a data file', () => {
    expect(decodeText(encode('zoë,1.1'))).toBe('zoë,1.1')
  })

  it.each([
    ['with', encode],
    ['without', encodeUnmarked],
  ])('is read %s a byte order mark in a journal that continues in UTF-8', (_, save) => {
    const program = 'zoë/节点上.ts'
    const chosen = { kind: 'program', task: '1.1', at: '1', program } as const
    const workspace = createJournal(save(`${entry}${JSON.stringify(chosen)}\r\n`))
    appendEntry(workspace, { ...chosen, at: '2' })
    expect(syncAndReadJournal(workspace)).toMatchObject([{ verdict: 'passed' }, { program }, { program }])
    expect(findJournalDamage(journalPath(workspace))).toBeUndefined()
  })

  it.each(['main.ts', 'helper.ts'])('is the reported cause if %s fails to build', async (name) => {
    const folder = createTempDir({ 'main.ts': "import './helper.ts'" })
    writeFileSync(join(folder, name), encode('export default () => {}'))
    expect(await bundleProgram(join(folder, 'main.ts'))).toMatchObject({
      error: { message: expect.stringContaining('UTF-16'), location: { file: join(folder, name) } },
    })
  })
})

describe('a malformed study file', () => {
  it.each([
    ['invalid link', 'Source: none', 'got "- none"'],
    ['unclosed code block', '```', 'never closed'],
  ])('has the line of an %s', (_, line, problem) => {
    const root = createTempDir({
      'exercises/study/concepts.md': `## Node\n- Tasks: 1.1\n\nText.\n\n${line}\n`,
    })
    expect(() => loadConcepts(root, track)).toThrow(contentError(problem, ':6'))
  })

  it('is reported without a stack trace', () => {
    const error = new ContentError('concepts.md:6', 'no text.')
    const { message } = toCliFailure(error, { version: '1', argv: [] })
    expect(message.split('\n')).toEqual([error.message, expect.any(String)])
  })
})
