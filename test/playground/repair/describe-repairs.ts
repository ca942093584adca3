import { readFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { solutionsFolder } from '../../../lib/course/track/solutions.ts'
import { getChallengeProgram, prepareChallenge } from '../../../lib/playground/challenges/prepare.ts'
import { checkRepair, isRepaired, type RepairResult } from '../../../lib/playground/repair/check-repair.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { shippedChallenges } from '../challenges/shipped.ts'

function summarize(result: RepairResult) {
  if (result.kind === 'build-error') return [result.kind]
  return [result.replay.verdict.kind, result.grading?.report.verdict, result.search?.kind]
}

/** The outcomes of the replay, the grading and the search. Between them, the half-repairs need each step. */
export const halfRepairs: Record<string, string[]> = {
  'no-dedup': ['survived', 'budget-exceeded', 'found'],
  'fire-and-forget': ['survived', 'violated', 'found'],
  'always-full-state': ['survived', 'violated', 'not-found'],
  'premature-ack': ['survived', 'violated', 'found'],
  zombie: ['survived', 'passed', 'found'],
  'unwritable-key': ['won', 'violated', 'found'],
  'no-tie-breaker': ['survived', 'violated', 'not-found'],
  'reused-identity': ['survived', 'passed', 'found'],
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
        { task, grader, spec, file, attack },
        { sandbox, now: () => 0, signal: new AbortController().signal },
      )
    }
    const getFile = (suffix: string) =>
      path.join(solutionsFolder(task), 'repairs', `${spec.slug}${suffix}.ts`)

    it('is still broken before any edit', async () => {
      const [replay, , search] = summarize(await check(getChallengeProgram(task, spec)))
      expect([replay, search]).toEqual(['won', 'found'])
    })

    it('has a repair that survives all three steps', async () => {
      const result = await check(getFile(''))
      expect([...summarize(result), isRepaired(result)]).toEqual(['survived', 'passed', 'not-found', true])
    })

    if (spec.slug === 'premature-ack')
      it('aims a crash at a window that no fixed wait hits', async () => {
        const source = readFileSync(
          new URL('../../cli/regressions/3.2-delays-its-ack.txt', import.meta.url),
          'utf8',
        )
        const result = await check(path.join(createTempDir({ 'copy.ts': source }), 'copy.ts'))
        expect(summarize(result)).toEqual(['survived', 'violated', 'found'])
      })

    it('has a half-repair that is caught', async () => {
      const result = await check(getFile('.half'))
      expect([...summarize(result), isRepaired(result)]).toEqual([...(halfRepairs[spec.slug] ?? []), false])
    })
  })
}
