import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { gradeAsJson } from './in-process.ts'
import { createTempDir } from './workbench.ts'

// Programs that were written from public bug reports, and that an earlier grader judged or explained wrongly.
// They're stored as text, because learners' code doesn't have to pass our type checks.

/** `name` starts with the task number. */
async function gradeProgram(name: string, seed = 1) {
  const cwd = createTempDir({
    'program.ts': readFileSync(new URL(`regressions/${name}.txt`, import.meta.url), 'utf8'),
  })
  const { report } = await gradeAsJson([name.slice(0, 3), '--file', 'program.ts', '--seed', String(seed)], {
    cwd,
  })
  return { report, failure: report.checks.find(({ status, required }) => required && status === 'failed') }
}

it.each([
  '1.5-unreachable-never-tried-again',
  '4.2-tombstones-expire',
  '4.3-node-ids-as-numbers',
  '4.3-watermark-without-node',
  '5.1-old-timer-drops-new-suspicion',
  '5.3-keeps-only-greatest-dot',
  '5.3-keeps-what-both-sides-show',
])('%s fails', async (name) => {
  expect((await gradeProgram(name)).report.verdict).toBe('violated')
})

it.each([
  ['1.5-one-cursor-for-all-peers', 'push-only-to-one-side', 2],
  ['4.4-compares-only-its-own-keys', 'compares-by-sum', 1],
  ['5.3-delta-jumps-the-clock', 'removes-by-name', 1],
  ['5.3-keys-become-strings', 'removed-for-good', 1],
  ['5.4-transfer-ids-collide', 'counts-each-gift', 1],
  ['5.4-writes-back-stale-stock', 'takes-old-copies', 1],
])('%s fails without being diagnosed as %s', async (name, wrongSlug, seed) => {
  const { report } = await gradeProgram(name, seed)
  expect(report.verdict).toBe('violated')
  expect(report.mistakes.map(({ slug }) => slug)).not.toContain(wrongSlug)
})

it('accepts a 3.2 program that counts its direct deliveries differently', async () => {
  expect((await gradeProgram('3.2-beats-and-acks')).report.verdict).toBe('passed')
})
