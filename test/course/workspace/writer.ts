import { writeSync } from 'node:fs'
import { appendEntry } from '../../../lib/course/workspace/journal.ts'
import { saveRun } from '../../../lib/course/workspace/runs.ts'

/*
 * The child process for kill.slow.test.ts. Records attempts in a loop and prints each seed once it's recorded.
 * Usage: writer.mjs <workspace> <first seed> [<count>]
 */
const [folder = '', first = '0', count = 'Infinity'] = process.argv.slice(2)
const workspace = { folder }
const at = '2026-01-01T10:00:00.000Z'
// Large enough that a kill can interrupt the write.
const trace = { events: Array.from({ length: 5_000 }, (_, id) => ({ id, at, kind: 'learn' })) }

for (let seed = Number(first); seed < Number(first) + Number(count); seed++) {
  saveRun(workspace, `run-${seed % 5}`, trace)
  appendEntry(workspace, {
    kind: 'attempt',
    task: '1.1',
    at,
    verdict: seed % 3 === 0 ? 'passed' : 'violated',
    stars: 0,
    seed,
  })
  writeSync(1, `${seed}\n`)
  appendEntry(workspace, { kind: 'hint', task: '1.1', at, level: 1, id: 'a' })
}
