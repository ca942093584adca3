import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../../lib/course/track/solutions.ts'
import { evaluateRun, isRequiredFailure } from '../../../lib/grading/evaluate/evaluate.ts'
import type { ExplorableGrader } from '../../../lib/grading/explore/explore.ts'
import { listSearchSizes } from '../../../lib/grading/explore/explore-sizes.ts'
import { buildSearchConfig, scheduleToPlan } from '../../../lib/grading/explore/schedule-plan.ts'
import { Run } from '../../../lib/rules/checks/run.ts'
import { pickRandom, randInt } from '../../../lib/rules/scenarios/sampling.ts'
import { RealmPool } from '../../../lib/runtime/runner/realm-pool.ts'
import { RealmProgram } from '../../../lib/runtime/runner/realm-program.ts'
import { createMemoryRecorder } from '../../../lib/simulator/cluster/recorder.ts'
import type { ClusterState } from '../../../lib/simulator/model-checker/cluster-state.ts'
import { HistoryCache, type NodeHistory } from '../../../lib/simulator/model-checker/history-cache.ts'
import { buildSchedule } from '../../../lib/simulator/model-checker/schedule.ts'
import { ModelChecker } from '../../../lib/simulator/model-checker/search.ts'
import { StateSpace } from '../../../lib/simulator/model-checker/state-space.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import { bundleOrThrow } from '../../runtime/sandbox/harness.ts'
import { eventsOfKind } from '../../support/run.ts'

const sampleCount = Number(process.env.SCHEDULES ?? 15)
const taskNumbers = ['1.1', '1.2', '1.5', '4.1', '4.2', '4.4']
const tasks = loadTrack(findPackageRoot()).tasks.filter(({ number }) => taskNumbers.includes(number))
const realms = new RealmPool()

describe.each(tasks)('the schedules of $number', async (task) => {
  const grader: ExplorableGrader = (await import(join(task.folder, 'grader', 'grader.ts'))).default
  const { schedules } = grader
  const programs = await Promise.all([solutionFile(task), ...listPrograms(task, 'variants')].map(loadProgram))
  const sizes = listSearchSizes(schedules)

  it.each(sizes.slice(0, sampleCount < 1000 ? 2 : 6))(
    'match a brute-force count: $nodes nodes, $values values, $faults faults',
    (size) => {
      const config = buildSearchConfig(schedules, size)
      const program = programs[0] as RealmProgram
      const histories = new HistoryCache(config.plan, program)
      const countSchedules = (state: ClusterState, space: StateSpace): number =>
        space.isTerminal(state)
          ? 1
          : [...space.successors(state)].reduce((sum, next) => sum + countSchedules(next, space), 0)
      const { schedules: searched } = program.withPromiseTracking(() =>
        new ModelChecker(config, 1e9, histories, { onCandidate() {}, onProgress() {} }).run(),
      )
      let count = 0
      for (let assignmentIndex = 0; assignmentIndex < size.nodes ** size.values; assignmentIndex++) {
        const assignment = config.requests.map(
          (_, value) => Math.floor(assignmentIndex / size.nodes ** value) % size.nodes,
        )
        const space = new StateSpace(config, new HistoryCache(config.plan, program), assignment)
        count += countSchedules(space.createInitialState(), space)
      }
      program.release({ reusable: true })
      expect(searched).toBe(count)
    },
  )

  it('replay in the simulator with the same delivery order, and correct programs pass', () => {
    const random = createRng(1, 'schedules')
    for (let sample = 0; sample < sampleCount; sample++) {
      const [size, program] = [pickRandom(random, sizes), pickRandom(random, programs)]
      const config = buildSearchConfig(schedules, size)
      const assignment = config.requests.map(() => randInt(random, 0, size.nodes - 1))
      const space = new StateSpace(config, new HistoryCache(config.plan, program), assignment)
      const { last, faultFreeAt } = program.withPromiseTracking(() => {
        let state = space.createInitialState()
        while (!space.isTerminal(state)) state = pickRandom(random, [...space.successors(state)])
        return space.runToCompletion(state)
      })
      const schedule = buildSchedule(last.lastChoice, faultFreeAt, config.network)
      const plan = scheduleToPlan(schedules, size, {
        requestNodes: assignment.map((node) => `n${node + 1}`),
        schedule,
      })
      const recorder = createMemoryRecorder()
      const trace = { version: 1 as const, plan, end: program.run(plan, recorder), events: recorder.events }
      program.release({ reusable: true })
      const run = new Run(trace)
      const label = `draw ${sample}, program ${programs.indexOf(program)}: ${JSON.stringify({ size, at: assignment, schedule })}`
      expect
        .soft(
          plan.nodes.map((node) => listDeliveredMessages(run, node, last.now / 1000)),
          label,
        )
        .toEqual(last.histories.map(listHistoryMessages))
      expect
        .soft(
          evaluateRun(grader, run)
            .findings.filter(isRequiredFailure)
            .map(({ finding }) => finding),
          label,
        )
        .toEqual([])
    }
  }, 600_000)
})

async function loadProgram(file: string): Promise<RealmProgram> {
  const { code } = await bundleOrThrow(file)
  return new RealmProgram(code, realms)
}

function listDeliveredMessages(run: Run, node: string, until: number): string[] {
  return eventsOfKind(run, 'deliver')
    .filter(({ dest, at }) => dest === node && at <= until)
    .map(({ src, message }) => `${src} ${JSON.stringify(run.index.sent[message]?.event.body)}`)
}

function listHistoryMessages(history: NodeHistory): string[] {
  const messages: string[] = []
  for (let entry: NodeHistory | undefined = history; entry !== undefined; entry = entry.parent)
    if (entry.input.kind === 'message')
      messages.unshift(`${entry.input.message.src} ${JSON.stringify(entry.input.message.body)}`)
  return messages
}
