import { readFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { ensureRepairFile } from '../../../lib/course/workspace/repair-file.ts'
import { getChallengeProgram, prepareChallenge } from '../../../lib/playground/challenges/prepare.ts'
import { createSimulator } from '../../../lib/playground/challenges/search.ts'
import {
  checkRepair,
  judgeRepair,
  type RepairResult,
  searchRepair,
} from '../../../lib/playground/repair/check-repair.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import { createDirWithWorkspace, createTempDir } from '../../cli/workbench.ts'
import { bundleOrThrow } from '../../runtime/sandbox/harness.ts'
import { readProgram } from '../../support/program-files.ts'
import { shippedChallenges } from '../challenges/shipped.ts'
import { readAttempt, repairAttempts } from './attempts.ts'

function summarize(result: RepairResult) {
  if (result.kind === 'build-error') return [result.kind]
  return [result.replay.verdict.kind, result.grading?.report.verdict, result.search?.kind]
}

/** The outcomes of the replay, the grading and the search. Between them, the half-repairs need each stage. */
export const halfRepairs: Record<string, string[]> = {
  'no-dedup': ['survived', 'violated', 'found'],
  'fire-and-forget': ['survived', 'violated', 'found'],
  'always-full-state': ['survived', 'violated', 'not-found'],
  'premature-ack': ['survived', 'violated', 'found'],
  zombie: ['survived', 'passed', 'found'],
  'unwritable-key': ['won', 'violated', 'found'],
  'no-tie-breaker': ['survived', 'violated', 'not-found'],
  'reused-identity': ['survived', 'passed', 'found'],
  'skipped-entry': ['survived', 'violated', 'found'],
}

/** Each repair grades three programs, so `npm test` covers only this one. */
export const fastRepair = 'no-tie-breaker'

export function describeRepairs(slugs: string[]): void {
  const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
  afterAll(() => sandbox.close())

  describe.each(
    shippedChallenges.flatMap(({ challenge: { repair, ...spec }, ...rest }) =>
      repair && slugs.includes(spec.slug) ? { ...rest, spec: { ...spec, repair } } : [],
    ),
  )('$name', ({ task, grader, spec }) => {
    const check = async (file: string) => {
      const { solution: attack } = await prepareChallenge(spec, { task, grader, ownFile: undefined, sandbox })
      return checkRepair(
        { task, grader, spec, file, attacks: [attack] },
        { sandbox, now: () => 0, signal: new AbortController().signal },
      )
    }
    const locate = (program: string) => path.join(solutionsFolder(task), program)
    const save = (source: string) => path.join(createTempDir({ 'copy.ts': source }), 'copy.ts')

    it('is copied without its comments, and still broken before any edit', async () => {
      const workspace = { folder: path.join(await createDirWithWorkspace(), 'gossip-workspace') }
      const copy = ensureRepairFile(workspace, task, spec.slug, getChallengeProgram(task, spec))
      // Only the header remains.
      expect(readFileSync(copy, 'utf8').match(/\/[/*]/g)).toHaveLength(1)
      const [replay, , search] = summarize(await check(copy))
      expect([replay, search]).toEqual(['won', 'found'])
    })

    it.each(spec.repair.fixes)('accepts $program, which follows our advice', async ({ program }) => {
      const result = await check(locate(program))
      expect([...summarize(result), judgeRepair(result)]).toEqual([
        'survived',
        'passed',
        'not-found',
        'repaired',
      ])
      expect(result).toMatchObject({ search: { unfinished: 0 } })
    })

    it.each(repairAttempts[spec.slug] ?? [])('searches $name (breakable: $isBreakable)', async (attempt) => {
      const bundle = await bundleOrThrow(save(readAttempt(task, spec.slug, attempt)))
      const { kind } = await searchRepair({
        grader,
        challenge: spec,
        simulate: createSimulator(sandbox, bundle),
      })
      expect(kind).toBe(attempt.isBreakable ? 'found' : 'not-found')
    })

    if (spec.slug === 'no-dedup')
      it('blames a repair for a storm that reaches a limit', async () => {
        const run = createSimulator(sandbox, await bundleOrThrow(getChallengeProgram(task, spec)))
        const simulate: typeof run = async (plan) => ({
          ...(await run({ ...plan, caps: { messages: 200 } })),
          plan,
        })
        expect((await searchRepair({ grader, challenge: spec, simulate })).kind).toBe('stopped')
      })

    if (spec.slug === 'zombie')
      it('rejects purging once every node has the tombstone, as our advice warns', async () => {
        const result = await check(save(readAttempt(task, spec.slug, { program: 'zombie-all-acked' })))
        expect([result.grading?.report.verdict, judgeRepair(result)]).toEqual(['violated', 'broken'])
      })

    if (spec.slug === 'fire-and-forget')
      it.each([
        [100_000, { kind: 'not-found', unfinished: expect.toSatisfy((count) => count > 0) }],
        [0, { kind: 'inconclusive' }],
      ])("doesn't blame a repair for a limit that stops runs of over %i ms", async (maxMs, expected) => {
        const run = createSimulator(sandbox, await bundleOrThrow(locate('repairs/fire-and-forget.ts')))
        const simulate: typeof run = async (plan) => ({
          ...(await run(plan.until > maxMs ? { ...plan, caps: { events: 1 } } : plan)),
          plan,
        })
        expect(await searchRepair({ grader, challenge: spec, simulate })).toMatchObject(expected)
      })

    if (spec.slug === 'premature-ack')
      it('aims a crash at a window that no fixed wait hits', async () => {
        const source = readProgram('3.2-delays-its-ack')
        const result = await check(save(source))
        expect(summarize(result)).toEqual(['survived', 'violated', 'found'])
      })

    it('has a half-repair that is caught', async () => {
      const result = await check(locate(`repairs/${spec.slug}.half.ts`))
      expect([...summarize(result), judgeRepair(result)]).toEqual([
        ...(halfRepairs[spec.slug] ?? []),
        'broken',
      ])
    })
  })
}
