import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import type { Run } from '../../../lib/grading/checks/run.ts'
import { evaluateRun, isRequiredFailure } from '../../../lib/grading/grade/evaluate.ts'
import type { ExplorableGrader } from '../../../lib/grading/grade/explore.ts'
import { listSearchSizes } from '../../../lib/grading/grade/explore-sizes.ts'
import { buildSearchConfig, scheduleToPlan } from '../../../lib/grading/grade/schedule-plan.ts'
import { pickRandom, randInt } from '../../../lib/grading/scenarios/sampling.ts'
import { bundleProgram } from '../../../lib/runtime/sandbox/bundle.ts'
import { RealmPool } from '../../../lib/runtime/sandbox/runner/realm-pool.ts'
import { RealmProgram } from '../../../lib/runtime/sandbox/runner/realm-program.ts'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import type { ClusterState } from '../../../lib/simulator/model-checker/cluster-state.ts'
import { HistoryCache, type NodeHistory } from '../../../lib/simulator/model-checker/history-cache.ts'
import { buildSchedule } from '../../../lib/simulator/model-checker/schedule.ts'
import { ModelChecker } from '../../../lib/simulator/model-checker/search.ts'
import { StateSpace } from '../../../lib/simulator/model-checker/state-space.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import { indexTrace } from '../../../lib/simulator/trace/trace-index.ts'
import { eventsOfKind } from '../../support/run.ts'

const draws = Number(process.env.SCHEDULES ?? 15)
const served = ['1.1', '1.2', '1.5', '4.1', '4.2', '4.4']
const tasks = loadTrack(findPackageRoot()).tasks.filter(({ number }) => served.includes(number))
const realms = new RealmPool()

describe.each(tasks)('the schedules of $number', async (task) => {
  const grader: ExplorableGrader = (await import(join(task.folder, 'grader.ts'))).default
  const { schedules } = grader
  const programs = await Promise.all([solutionFile(task), ...listPrograms(task, 'variants')].map(programOf))
  const sizes = listSearchSizes(schedules)

  it.each(sizes.slice(0, draws < 1000 ? 2 : 6))(
    'are as many as plain enumeration counts: $nodes nodes, $values values, $faults faults',
    (size) => {
      const setting = buildSearchConfig(schedules, size)
      const program = programs[0] as RealmProgram
      const histories = new HistoryCache(setting.plan, program)
      const from = (cluster: ClusterState, choices: StateSpace): number =>
        choices.isTerminal(cluster)
          ? 1
          : [...choices.successors(cluster)].reduce((sum, next) => sum + from(next, choices), 0)
      const { schedules: searched } = program.withPromiseTracking(() =>
        new ModelChecker(setting, 1e9, histories, { onCandidate() {}, onProgress() {} }).run(),
      )
      let count = 0
      for (let placing = 0; placing < size.nodes ** size.values; placing++) {
        const at = setting.requests.map((_, value) => Math.floor(placing / size.nodes ** value) % size.nodes)
        const choices = new StateSpace(setting, new HistoryCache(setting.plan, program), at)
        count += from(choices.createInitialState(), choices)
      }
      program.release({ reusable: true })
      expect(searched).toBe(count)
    },
  )

  it('replay in the simulator with the same messages in the same order, and right programs pass them', () => {
    const random = createRng(1, 'schedules')
    for (let drawn = 0; drawn < draws; drawn++) {
      const [size, program] = [pickRandom(random, sizes), pickRandom(random, programs)]
      const setting = buildSearchConfig(schedules, size)
      const at = setting.requests.map(() => randInt(random, 0, size.nodes - 1))
      const choices = new StateSpace(setting, new HistoryCache(setting.plan, program), at)
      const { last, faultFreeAt } = program.withPromiseTracking(() => {
        let cluster = choices.createInitialState()
        while (!choices.isTerminal(cluster)) cluster = pickRandom(random, [...choices.successors(cluster)])
        return choices.runToCompletion(cluster)
      })
      const schedule = buildSchedule(last.lastChoice, faultFreeAt, setting.network)
      const plan = scheduleToPlan(schedules, size, {
        requestNodes: at.map((node) => `n${node + 1}`),
        schedule,
      })
      const recorder = createMemoryRecorder()
      const trace = { version: 1 as const, plan, end: program.run(plan, recorder), events: recorder.events }
      program.release({ reusable: true })
      const run = { trace, index: indexTrace(trace) }
      const which = `draw ${drawn}, program ${programs.indexOf(program)}: ${JSON.stringify({ size, at, schedule })}`
      expect
        .soft(
          plan.nodes.map((node) => messagesTo(run, node, last.now / 1000)),
          which,
        )
        .toEqual(last.histories.map(messagesIn))
      expect
        .soft(
          evaluateRun(grader, run)
            .findings.filter(isRequiredFailure)
            .map(({ finding }) => finding),
          which,
        )
        .toEqual([])
    }
  }, 600_000)
})

async function programOf(file: string): Promise<RealmProgram> {
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') throw new Error(bundled.problem.message)
  return new RealmProgram(bundled.bundle.code, realms)
}

function messagesTo(run: Run, node: string, until: number): string[] {
  return eventsOfKind(run, 'deliver')
    .filter(({ dest, at }) => dest === node && at <= until)
    .map(({ src, message }) => `${src} ${JSON.stringify(run.index.sent[message]?.event.body)}`)
}

function messagesIn(history: NodeHistory): string[] {
  const messages: string[] = []
  for (let one: NodeHistory | undefined = history; one !== undefined; one = one.parent)
    if (one.input.kind === 'message')
      messages.unshift(`${one.input.message.src} ${JSON.stringify(one.input.message.body)}`)
  return messages
}
