import { readFileSync } from 'node:fs'
import path from 'node:path'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { locateProgram } from '../../support/program-files.ts'

/** A learner's repair. `program` is in `test/programs/repairs/`, and defaults to our own repair. Each edit replaces some of its text. */
type RepairAttempt = { name: string; isBreakable: boolean; program?: string; edits?: Record<string, string> }

const wrong = (name: string, edits: Record<string, string>) => ({ name, isBreakable: true, edits })
const right = (name: string, edits: Record<string, string>) => ({ name, isBreakable: false, edits })
const saved = (program: string, isBreakable: boolean) => ({ name: program, program, isBreakable })

const readHandler = "node.on('read'"
const addCode = (code: string) => ({ [readHandler]: `${code}\n${readHandler}` })
const storedTs = '(store.get(key)?.ts ?? 0)'
const randomId = 'node.random().toString(36).slice(2)'

export const repairAttempts: Record<string, RepairAttempt[]> = {
  'no-dedup': [
    wrong('remembers 3 values', { 'values.has(message)': '[...values].slice(0, 3).includes(message)' }),
    right('compares sizes', { '!values.has(message)': 'values.size < values.add(message).size' }),
  ],
  'fire-and-forget': [
    wrong('retries 1,000 times in 500 s', { 'for (;;)': 'for (let i = 0; i < 1000; i++)' }),
    wrong('retries for a week', {
      'for (;;)': 'for (const end = node.now() + 7 * 864e5; node.now() < end; )',
    }),
    right('backs off', {
      'for (;;)': 'for (let ms = 400; ; ms = Math.min(2 * ms, 1000))',
      'timeoutMs: 500': 'timeoutMs: ms',
    }),
  ],
  'always-full-state': [
    wrong('sends everything after an hour', {
      'remote_digest: digest()': 'remote_digest: digest(), all: performance.now() > 36e5 ? [...seen] : []',
    }),
    right('pushes only the difference', {
      "'values', messages: [...seen]":
        "'values', messages: [...seen].filter((v) => !local_messages.includes(v))",
    }),
  ],
  'premature-ack': [
    wrong('settles for half of the acks', {
      'node.after(500, () => {': 'node.after(500, () => { if (unacked.get(message).size <= 2) return',
    }),
    right('lists the acks it lacks', {
      'of unacked.get(message) ?? []': 'of node.peers.filter((peer) => unacked.get(message).has(peer))',
    }),
  ],
  zombie: [
    saved('zombie-timer-days', true),
    wrong('purges after 90 days of uptime', {
      'tombstones.set(element, removedAt)': 'tombstones.set(element, performance.now())',
      ...addCode(
        'node.every(36e5, () => { for (const [e, at] of tombstones) if (performance.now() - at > 90 * 864e5) tombstones.delete(e) })',
      ),
    }),
    wrong(
      'marks one day, and sweeps the next',
      addCode(
        'let old = []; node.every(864e5, () => { for (const e of old) tombstones.delete(e); old = [...tombstones.keys()] })',
      ),
    ),
    right(
      'drops only the timestamps',
      addCode('node.every(864e5, () => { for (const e of tombstones.keys()) tombstones.set(e, 0) })'),
    ),
  ],
  'unwritable-key': [
    wrong('allows for a year of skew', {
      [storedTs]: `Math.min(${storedTs}, node.now() / 1000 + 365 * 86400)`,
    }),
    right('stamps above every entry', {
      [storedTs]: 'Math.max(0, ...[...store.values()].map(({ ts }) => ts))',
    }),
  ],
  'no-tie-breaker': [
    wrong('prefers its own entry', { 'entry.node > current.node': 'entry.node === node.id' }),
    right('accepts an identical entry', { 'entry.node > current.node': 'entry.node >= current.node' }),
  ],
  'reused-identity': [
    saved('id-two-minutes', true),
    saved('id-fresh-any', true),
    saved('id-all', true),
    saved('id-fresh-all', false),
    {
      ...wrong('settles for one peer after a day', {
        '120_000': '864e5',
        '|| timedOut': '|| (timedOut && heard.size > 0)',
      }),
      program: 'id-two-minutes',
    },
    wrong('is named after its starting minute', { [randomId]: 'Math.floor(node.now() / 60_000)' }),
    right('uses a UUID', { [randomId]: 'crypto.randomUUID()' }),
  ],
}

export function readAttempt(
  task: Task,
  slug: string,
  { program, edits = {} }: Partial<RepairAttempt>,
): string {
  const file = program
    ? locateProgram(`repairs/${program}`)
    : path.join(solutionsFolder(task), 'repairs', `${slug}.ts`)
  return Object.entries(edits).reduce(
    (source, [old, text]) => {
      if (!source.includes(old)) throw new Error(`${file} doesn't contain "${old}".`)
      return source.replace(old, text)
    },
    readFileSync(file, 'utf8'),
  )
}
