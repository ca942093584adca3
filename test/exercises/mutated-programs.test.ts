import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { solutionsFolder } from '../../lib/course/track/solutions.ts'
import { Run } from '../../lib/grading/checks/run.ts'
import { findMistake } from '../../lib/grading/grade/diagnose.ts'
import { evaluateRun, isRequiredFailure } from '../../lib/grading/grade/evaluate.ts'
import type { Grader } from '../../lib/grading/grade/grader.ts'
import { bundleProgram } from '../../lib/runtime/sandbox/bundle.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { defaultCaps } from '../../lib/simulator/trace/plan.ts'
import type { Trace } from '../../lib/simulator/trace/trace.ts'
import { buildScenarioPlan } from '../support/task-grading.ts'

const tasks = allTasks(loadTrack(findPackageRoot()))
const sandbox = new Sandbox(path.join(findPackageRoot(), 'dist'), 1)
const folder = mkdtempSync(path.join(tmpdir(), 'mutations-'))

afterAll(async () => {
  await sandbox.close()
  rmSync(folder, { recursive: true })
})

async function loadTask(number: string) {
  const task = tasks.find((candidate) => candidate.number === number)
  if (task === undefined) throw new Error(`no task ${number}`)
  const { default: grader } = (await import(path.join(task.folder, 'grader.ts'))) as { default: Grader }
  /** Grades one of the task's programs after replacing `from` with `to` in its source. */
  const gradeMutant = async (file: string, from: string, to: string, runs: string) => {
    const source = readFileSync(path.join(solutionsFolder(task), file), 'utf8')
    expect(source).toContain(from)
    const edited = path.join(folder, path.basename(file))
    writeFileSync(edited, source.replaceAll(from, to))
    const bundled = await bundleProgram(edited)
    if (bundled.kind !== 'built') throw new Error(bundled.problem.message)
    const plans = runs.split(' ').map((run) => {
      const [scenario = '', seed = 1001] = run.split(':')
      return buildScenarioPlan(grader, scenario, Number(seed))
    })
    const traces: Trace[] = []
    await sandbox.run(bundled.bundle, plans, (trace) => traces.push(trace))
    expect(traces.map(({ end }) => end.kind)).toEqual(plans.map(() => 'finished'))
    return traces.map((trace) => evaluateRun(grader, new Run(trace)))
  }
  return { grader, gradeMutant }
}

/** `runs` is a space-separated list of `scenario` or `scenario:seed`. The default seed is 1001. */
type Mutation = [task: string, slug: string, file: string, from: string, to: string, runs: string]

// biome-ignore format: one row per line
const mutations: Mutation[] = [
  ['1.1', 'never-forwards', 'variants/class-with-lists.ts', 'outbox.length === 0', 'outbox.length !== 0', 'line-of-5 ring-of-6'],
  ['1.4', 'no-batching', 'variants/oldest-first.ts', "on('batch'", "on('typo'", 'steady-drip:1003 line-of-5'],
  ['1.5', 'fire-and-forget', 'variants/async-rpc.ts', 'of neighbors', 'of neighbors.slice(0, 1)', 'partitioned-line'],
  ['2.4', 'ambiguous-digest-encoding', 'variants/three-legs.ts', '+ fingerprint(message)', '+ (Number(message) || 0)', 'digests generated:1001 generated:1002 generated:1003 generated:1004 generated:1005 generated:1006'],
  ['2.5', 'excessive-hop-delay', 'solution.ts', 'of node.peers) send', 'of node.peers.slice(1)) send', 'load'],
  ['3.2', 'acks-missing', 'solution.ts', "{ type: 'broadcast_ack', message }", "{ type: 'broadcast_ack' }", 'no-faults'],
  ['3.2', 'never-forgives', 'solution.ts', 'node.send(peer,', 'void (peer,', 'one-dies comes-back'],
  ['3.3', 'unnamed-tree', 'solution.ts', 'neighbor !== from', 'neighbor === from', 'three'],
  ['3.4', 'no-merge-after-heal', 'variants/guarded-sends.ts', 'topology[node.id]', 'undefined', 'one-blocks-one'],
  ['4.1', 'stringly-elements', 'solution.ts', 'of others)', 'of others.slice(0, -1))', 'calm'],
  ['4.1', 'no-timer', 'variants/deltas.js', 'learn([element], src)', '', 'calm busy'],
  ['4.2', 'drops-early-tombstones', 'variants/one-map.ts', 'of remove_set', 'of remove_set.slice(0, 1)', 'talk'],
  ['4.2', 'removes-twice', 'solution.ts', "on('read'", "on('typo'", 'talk'],
  ['4.2', 'removes-anything', 'variants/one-map.ts', '!phases.has(element)', '!new Map(phases.entries).has(element)', 'talk any-history'],
  ['4.3', 'lost-epsilon', 'variants/hybrid-clock.ts', 'if (ts > this.#last) ', '', 'talk step-back'],
  ['4.3', 'tie-keeps-local', 'variants/versions.js', 'part !== b[index]', 'part === b[index]', 'pairs talk'],
  ['4.3', 'ignores-seen', 'variants/versions.js', 'current.ts +', 'current.ts -', 'talk behind'],
  ['4.4', 'tie-keeps-local', 'solution.ts', 'of entries', 'of entries.slice(0, 1)', 'race-lww:1002 race-vv'],
  ['4.4', 'drops-concurrent-on-exchange', 'solution.ts', 'of entries', 'of entries.slice(0, 1)', 'race-vv'],
  ['4.4', 'tie-keeps-local', 'variants/push-to-all.ts', 'of entries', 'of entries.slice(0, -1)', 'race-lww:1002 race-vv'],
  ['4.4', 'drops-concurrent-on-exchange', 'variants/push-to-all.ts', 'of entries', 'of entries.slice(0, -1)', 'race-vv'],
]

it.each(mutations)(
  'a program with an injected bug fails %s without being misdiagnosed as %s',
  async (task, slug, ...edit) => {
    expect((await loadTask(task)).grader.mistakes.map(({ slug }) => slug)).toContain(slug)
    expect(await diagnoseMutant(task, ...edit)).not.toBe(slug)
  },
)

/** Expects the mutant to fail, and returns the slug of its diagnosis. */
async function diagnoseMutant(task: string, ...edit: [file: string, from: string, to: string, runs: string]) {
  const { grader, gradeMutant } = await loadTask(task)
  const failures = (await gradeMutant(...edit)).flatMap(({ run, findings }) => {
    const finding = findings.find(isRequiredFailure)?.finding
    return finding?.kind === 'fails' ? [{ run, finding }] : []
  })
  expect(failures).not.toEqual([])
  return findMistake(grader.mistakes, failures, { failed: failures.map(({ run }) => run), passed: [] })
    ?.mistake.slug
}

// biome-ignore format: one row per line
const races: [task: string, check: string, file: string, from: string, to: string, runs: string][] = [
  ['4.1', 'equal', 'variants/deltas.js', 'for (const element of delta) elements.delete(element)', 'elements.clear()', 'in-flight'],
  ['4.3', 'equal', 'variants/async-rpc.ts', 'if (entries.get(key) === sent) ', '', 'in-flight'],
  ['4.5', 'converges', 'variants/confirmed-log.ts', '#confirmed = length', '#confirmed = this.#log.length', 'in-flight'],
  ['5.4', 'oversold', 'solution.ts', 'Math.max(received.get(peer) ?? 0, totalGranted)', 'totalGranted', 'rush:1 rush:2 rush:3 rush:4 rush:5'],
]

it.each(races)(
  'a stale message that undoes a newer update fails %s',
  async (task, id, file, from, to, runs) => {
    const evaluations = await (await loadTask(task)).gradeMutant(file, from, to, runs)
    const failures = evaluations.flatMap(({ findings }) => findings.filter(isRequiredFailure))
    expect(failures.map(({ check }) => check.id)).toContain(id)
  },
)

// biome-ignore format: one row per line
const otherSpellings: Mutation[] = [
  ['2.3', 'leaked-timers', 'solution.ts', 'timer.cancel()', '', 'reconfigured'],
  ['2.4', 'ambiguous-digest-encoding', 'solution.ts', 'JSON.stringify(value)', 'String(value)', 'digests'],
  ['2.4', 'stale-digest', 'variants/three-legs.ts', 'learn(messages)', 'for (const value of messages) seen.add(value)', 'small-set:1001 small-set:1002'],
  ['2.5', 'excessive-hop-delay', 'solution.ts', 'batchDelayMs = 150', 'batchDelayMs = 600', 'load'],
  ['2.5', 'fire-and-forget', 'solution.ts', 'node.every(1000, repair)', '', 'partition'],
]

it.each(otherSpellings)(
  '%s diagnoses %s in a program other than its example',
  async (task, slug, ...edit) => {
    expect(await diagnoseMutant(task, ...edit)).toBe(slug)
  },
)

describe('valid behavior', () => {
  it('4.4 allows a read to return an unacknowledged write', async () => {
    const { gradeMutant } = await loadTask('4.4')
    const delayedHandler = `const onWithDelay = (type, handle) => node.on(type, (body, message) => {
      const reply = handle(body, message)
      node.after(2, () => node.reply(message, reply))
    }); onWithDelay('vv_write'`
    const [evaluation] = await gradeMutant(
      'variants/plain.js',
      "node.on('vv_write'",
      delayedHandler,
      'behind-lww',
    )
    expect(evaluation?.findings.filter(isRequiredFailure)).toEqual([])
  })

  it("1.3's message caps allow 18 forwards per node per second, plus replies", async () => {
    const { grader } = await loadTask('1.3')
    for (const { name } of grader.scenarios) {
      const { nodes, until, caps } = buildScenarioPlan(grader, name)
      expect({ ...defaultCaps, ...caps }.messages, name).toBeGreaterThan(
        nodes.length * 18 * 2 * (until / 1000),
      )
    }
  })
})
