import { assert, describe, expect, it } from 'vitest'
import { validateSteps } from '../../../../lib/authoring/audit/verify-programs.ts'
import { allTasks, loadTrack } from '../../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../../lib/course/track/root.ts'
import { solutionFile } from '../../../../lib/course/track/solutions.ts'
import { canEvaluate, evaluateCheck } from '../../../../lib/grading/evaluate/evaluate.ts'
import { Run } from '../../../../lib/rules/checks/run.ts'
import { checkNoLostValues, checkNoPhantoms } from '../../../../lib/rules/checks/values/set-workload.ts'
import { loadGrader } from '../../../../lib/rules/grader/load-grader.ts'
import { runBundle } from '../../../../lib/rules/grader/run-plans.ts'
import { bundleProgram } from '../../../../lib/runtime/kinds/bundle.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { isClient } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { setUpHarness } from '../../../runtime/sandbox/harness.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram, workload } from '../../../support/run.ts'
import { buildScenarioPlan } from '../../../support/task-grading.ts'

const { sandbox } = await setUpHarness()

function serve(node: Node, values: Set<number>): Set<number> {
  node.on('broadcast', ({ message }) => {
    values.add(message as number)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...values] }))
  return values
}

/** Nodes share one set. `heartbeats` lists each node's destination for empty messages. */
function createCheater(heartbeats: { [node: string]: string } = {}): ProgramMain {
  const shared = new Set<number>()
  return (node) => {
    serve(node, shared)
    node.on('heartbeat', () => {})
    const dest = heartbeats[node.id]
    if (dest !== undefined) node.after(150, () => node.send(dest, { type: 'heartbeat' }))
    node.after(500, () => {})
  }
}

function createGossiper(
  encode: (values: number[]) => string,
  decode: (text: string) => number[],
): ProgramMain {
  return (node) => {
    const values = serve(node, new Set())
    const next = node.nodeIds[(node.nodeIds.indexOf(node.id) + 1) % node.nodeIds.length] as string
    node.every(100, () => node.send(next, { type: 'state', text: encode([...values].sort((a, b) => a - b)) }))
    node.on('state', ({ text }) => {
      for (const value of decode(text as string)) values.add(value)
    })
  }
}

const upTo = (length: number) => Array.from({ length }, (_, index) => index)

const rangeGossiper = createGossiper(
  (values) =>
    values
      .filter((value) => !values.includes(value - 1))
      .map((from) => `${from}+${upTo(64).find((length) => !values.includes(from + length))}`)
      .join(),
  (text) =>
    [...text.matchAll(/(\d+)\+(\d+)/g)].flatMap(([, from, length]) =>
      upTo(Number(length)).map((index) => Number(from) + index),
    ),
)

const bitmapGossiper = createGossiper(
  (values) => {
    const bytes = Buffer.alloc(8)
    bytes.writeBigUInt64LE(values.reduce((bits, value) => bits | (1n << BigInt(value)), 0n))
    return bytes.toString('base64')
  },
  (text) => upTo(64).filter((value) => (Buffer.from(text, 'base64').readBigUInt64LE() >> BigInt(value)) & 1n),
)

const oneWrite = { operations: [broadcast(100, 'n1', 7)] }
const check = (run: Run) => checkNoPhantoms(run, workload)

describe('a node that stores a value without a causal path', () => {
  it.each<[string, ProgramMain, Partial<Plan>, string[]]>([
    ['no messages', createCheater(), {}, ['send', 'note', 'learn']],
    ['messages only toward the writer', createCheater({ n2: 'n1' }), {}, ['send', 'note', 'learn']],
    ['a lost message', createCheater({ n1: 'n2' }), { loss: 1 }, ['send', 'note', 'learn']],
    [
      'a message before its crash',
      createCheater({ n1: 'n2' }),
      { faults: [{ kind: 'crash', node: 'n2', at: 200, restartAt: 300 }] },
      ['send', 'crash', 'note', 'learn'],
    ],
  ])('fails after %s', (_name, program, plan, kinds) => {
    const run = simulateProgram(program, { ...oneWrite, ...plan })
    const { reason, value, steps } = expectFailure(check(run))
    expect([reason, value, steps.at(-1)?.node]).toEqual(['no-causal-path', 7, 'n2'])
    expect(steps.map(({ kind }) => kind)).toEqual(kinds)
    expect(validateSteps(steps, run.trace)).toBeUndefined()
  })

  // 2.1 compares reads with the gossip that a node received, which is stricter. The others replicate no values.
  const exempt = ['0.1', '2.1', '2.2', '5.1', '5.2', '5.4', '5.5']
  const tasks = allTasks(loadTrack(findPackageRoot())).filter(({ number }) => !exempt.includes(number))

  it.each(tasks)('fails in task $number', async (task) => {
    const grader = await loadGrader(findPackageRoot(), task)
    const plan = buildScenarioPlan(grader, grader.featuredScenario)
    const built = await bundleProgram(solutionFile(task))
    assert(built.kind === 'built')
    const [trace] = await runBundle(sandbox, built.bundle, [{ ...plan, until: Math.min(plan.until, 3000) }])
    assert(trace?.end.kind === 'finished')
    const events = trace.events.map((event) =>
      event.kind === 'deliver' && !isClient(event.src) && !isClient(event.dest)
        ? ({ ...event, kind: 'drop', reason: 'loss' } as const)
        : event,
    )
    const run = new Run({ ...trace, events })
    const reasons = grader.checks
      .filter((other) => !other.isStar && canEvaluate(other, run))
      .map((other) => evaluateCheck(other, run))
    expect(reasons).toContainEqual(expect.objectContaining({ reason: 'no-causal-path' }))
  })
})

describe('a correct program passes', () => {
  it.each([
    ['ranges', rangeGossiper],
    ['base64 bitmaps', bitmapGossiper],
  ])('if it relays %s despite loss, duplicates, a restart and repeated writes', (_name, program) => {
    const run = simulateProgram(program, {
      nodes: ['n1', 'n2', 'n3', 'n4'],
      operations: upTo(30).map((index) => broadcast(index * 30, `n${(index % 3) + 1}`, index % 20)),
      faults: [{ kind: 'crash', node: 'n4', at: 500, restartAt: 1500 }],
      loss: 0.2,
      duplicate: 0.2,
      until: 4000,
    })
    expect([check(run).kind, checkNoLostValues(run, workload).kind]).toEqual(['holds', 'holds'])
  })

  it('if values travel through lin-kv', () => {
    const run = simulateProgram(
      (node) => {
        const values = serve(node, new Set())
        node.filter(({ body }) => {
          if (body.type === 'read_ok') for (const value of body.value as number[]) values.add(value)
          return true
        })
        if (node.id === 'n1')
          node.after(200, () => node.send('lin-kv', { type: 'write', key: 'all', value: [...values] }))
        else node.after(300, () => node.send('lin-kv', { type: 'read', key: 'all' }))
      },
      { ...oneWrite, services: true },
    )
    expect([check(run).kind, checkNoLostValues(run, workload).kind]).toEqual(['holds', 'holds'])
  })
})

it("doesn't blame shared memory for a value that a node converted from its own client's", () => {
  const convertsToNumbers: ProgramMain = (node) => {
    const values = new Set<number>()
    node.on('broadcast', ({ message }) => {
      values.add(Number(message))
      return { type: 'broadcast_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', messages: [...values] }))
  }
  const operations = [broadcast(100, 'n1', 7), broadcast(200, 'n2', '7')]
  expect(check(simulateProgram(convertsToNumbers, { operations }))).toMatchObject({
    reason: 'premature-value',
  })
})
