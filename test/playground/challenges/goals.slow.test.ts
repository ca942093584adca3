import path from 'node:path'
import { afterAll, assert, describe, expect, it } from 'vitest'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import { attack } from '../../../lib/playground/challenges/attack-actions.ts'
import { judgeChallenge } from '../../../lib/playground/challenges/judge.ts'
import { getChallengeProgram, prepareChallenge } from '../../../lib/playground/challenges/prepare.ts'
import { createChallengePlan, findBrokenRule } from '../../../lib/playground/challenges/rules.ts'
import { playAttack } from '../../../lib/playground/challenges/search.ts'
import { applyRule } from '../../../lib/rules/checks/finding.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import type { Attack, MoveKind } from '../../../lib/rules/grader/challenge.ts'
import { runBundle } from '../../../lib/rules/grader/run-plans.ts'
import { Sandbox } from '../../../lib/runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../../lib/simulator/trace/trace.ts'
import { createTempDir } from '../../cli/workbench.ts'
import { bundleOrThrow } from '../../runtime/sandbox/harness.ts'
import { shippedChallenges } from './shipped.ts'

const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
afterAll(() => sandbox.close())

const { send, wait, crash, restart, partition, heal, skew } = attack
const simulate = async (file: string, plan: Plan) =>
  (await runBundle(sandbox, await bundleOrThrow(file), [plan]))[0] as Trace

/** These don't buffer a lone value, or retry, or send more copies than the challenge lets the learner drop. */
const unbroken = ['1.4 nagle', '3.1 subtree-acks', '3.1 wide-tree', '3.3 plumtree']

/** For a cluster that has converged. Dropped messages have their own test. */
const harmlessFaults: Record<MoveKind, Attack> = {
  crash: [crash('n2')],
  restart: [restart('n2')],
  partition: [partition('n2'), wait(1000), heal()],
  skew: [skew('n2', 10_000)],
  drop: [],
}

describe.each(shippedChallenges)('$name', ({ task, grader, challenge }) => {
  const file = getChallengeProgram(task, challenge)
  const play = (actions: Attack) =>
    playAttack({ grader, challenge, simulate: (plan) => simulate(file, plan) }, actions)
  const prepare = (ownFile?: string) => prepareChallenge(challenge, { task, grader, ownFile, sandbox })
  const [request] = challenge.requests
  assert(request)

  it("isn't won by doing nothing, or by the first request", async () => {
    for (const actions of [[], [send('n1', request)]])
      expect((await play(actions)).verdict.kind).toBe('survived')
  })

  it("isn't won by a fault that the program recovers from", async () => {
    for (const move of Object.keys(challenge.faults) as MoveKind[]) {
      const { verdict } = await play([send('n1', request), wait(9000), ...harmlessFaults[move]])
      expect(verdict.kind, move).toBe('survived')
    }
  })

  it("isn't won by crashing every node, even if that were allowed", async () => {
    const { plan, verdict } = await play([
      send('n1', request),
      ...createChallengePlan(grader, challenge).nodes.map(crash),
    ])
    expect(verdict.kind).toBe('illegal')
    expect(applyRule(challenge.evaluate, new Run(await simulate(file, plan))).kind).not.toBe('fails')
  })

  it('has a solution that needs every one of its moves', async () => {
    const { solution, par } = await prepare()
    expect(judgeChallenge(grader, challenge, await simulate(file, solution))).toMatchObject({
      kind: 'won',
      moves: par,
    })
    for (const index of solution.faults.keys()) {
      const trace = await simulate(file, { ...solution, faults: solution.faults.toSpliced(index, 1) })
      expect(judgeChallenge(grader, challenge, trace).kind).toBe('survived')
    }
  })

  if (challenge.program)
    it("has a solution that doesn't break a correct program", async () => {
      // A task without crashes has no use for the repair, so its solution can be the flawed program.
      const correct =
        file === solutionFile(task)
          ? path.join(path.dirname(file), 'repairs', `${challenge.slug}.ts`)
          : solutionFile(task)
      const trace = await simulate(correct, (await prepare()).solution)
      expect(judgeChallenge(grader, challenge, trace).kind).toBe('survived')
    })
  else
    it.each(listPrograms(task, 'variants').map((own) => [path.parse(own).name, own]))(
      'is solvable on %s, or says that it found no solution',
      async (name, own) => {
        const { program, ownResult, solution } = await prepare(own)
        const expected = unbroken.includes(`${task.number} ${name}`)
          ? ['solution', 'not-found']
          : ['own', undefined]
        expect([program.kind, ownResult?.kind]).toEqual(expected)
        expect(judgeChallenge(grader, challenge, await simulate(program.file, solution)).kind).toBe('won')
      },
    )
})

it.each(shippedChallenges)('rejects an attack on $name with a poll of its own', ({ grader, challenge }) => {
  const plan = createChallengePlan(grader, challenge)
  const extra = { from: 500, everyMs: 500, rounds: [[{ type: 'topology', topology: {} }, { type: 'x' }]] }
  const polls = [...(plan.polls ?? []), extra]
  expect(findBrokenRule(grader, challenge, { ...plan, polls })).toEqual({ kind: 'changed-cluster' })
})

describe('the first challenge', () => {
  const [first] = shippedChallenges
  assert(first)
  const { task, grader, challenge } = first
  const plan = createChallengePlan(grader, challenge)

  it.each<[Partial<Plan>, string]>([
    [{ loss: 1 }, 'changed-cluster'],
    [{ deliveryDelays: { 'n1>n2#1': [] } }, 'changed-cluster'],
    [{ faults: [{ kind: 'crash', node: 'n1', at: 5 }] }, 'forbidden-fault'],
    [{ faults: Array(4).fill({ kind: 'drop-message', at: 5, message: 'n1>n2#1' }) }, 'too-many'],
    [{ operations: [{ at: 5, client: 'c1', node: 'n1', body: { type: 'topology' } }] }, 'forbidden-request'],
    [
      { operations: [{ at: 5, client: 'c1', node: 'n1', body: { type: 'topology' }, isSetup: true }] },
      'changed-cluster',
    ],
  ])('rejects the edited plan %j', (edit, kind) => {
    expect(findBrokenRule(grader, challenge, { ...plan, ...edit })?.kind).toBe(kind)
  })

  it('cites each dropped message as a reason for a win', async () => {
    const { solution, program } = await prepareChallenge(challenge, {
      task,
      grader,
      ownFile: undefined,
      sandbox,
    })
    const trace = await simulate(program.file, solution)
    const verdict = judgeChallenge(grader, challenge, trace)
    assert(verdict.kind === 'won')
    const run = new Run(trace)
    const dropped = run.events('drop').map((drop) => run.messageOf(drop).event.id)
    expect(dropped).toHaveLength(verdict.moves)
    expect(verdict.symptom.steps?.map(({ eventId }) => eventId)).toEqual(expect.arrayContaining(dropped))
  })

  it("falls back on our solution if the learner's program can't finish a run", async () => {
    const source = "export default (node) => node.on('broadcast', () => { throw new Error('oops') })"
    const ownFile = path.join(createTempDir({ 'throws.js': source }), 'throws.js')
    expect(await prepareChallenge(challenge, { task, grader, ownFile, sandbox })).toMatchObject({
      program: { kind: 'solution' },
      ownResult: { kind: 'stopped' },
    })
  })
})

it.each(shippedChallenges.filter(({ challenge }) => (challenge.faults.drop ?? 0) > 1))(
  '$name survives one dropped message',
  async ({ task, grader, challenge }) => {
    const target = { grader, challenge, simulate: (plan: Plan) => simulate(solutionFile(task), plan) }
    const { plan, verdict } = await playAttack(target, [send('n1', { type: 'broadcast' }), attack.drop()])
    expect([plan.faults.length, verdict.kind]).toEqual([1, 'survived'])
  },
)

it('gives every challenge its own slug', () => {
  const slugs = shippedChallenges.map(({ challenge }) => challenge.slug)
  expect(slugs).toEqual([...new Set(slugs)])
})
