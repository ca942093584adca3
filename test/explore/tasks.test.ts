import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Run } from '../../lib/check/run.ts'
import { Choices } from '../../lib/explore/choices.ts'
import type { Cluster } from '../../lib/explore/cluster.ts'
import { Histories, type History } from '../../lib/explore/histories.ts'
import { scheduleOf } from '../../lib/explore/schedule.ts'
import { Search } from '../../lib/explore/search.ts'
import type { Explorable } from '../../lib/grade/explore.ts'
import { sizesOf } from '../../lib/grade/explore-sizes.ts'
import { isRequiredFailure, judge } from '../../lib/grade/judge.ts'
import { planOfSchedule, settingOf } from '../../lib/grade/schedule-plan.ts'
import { createRandom } from '../../lib/random/random.ts'
import { bundleProgram } from '../../lib/sandbox/bundle.ts'
import { RealmPool } from '../../lib/sandbox/runner/realm-pool.ts'
import { RealmProgram } from '../../lib/sandbox/runner/realm-program.ts'
import { integer, pick } from '../../lib/scenario/dice.ts'
import { createMemoryRecorder } from '../../lib/sim/recorder.ts'
import { gatherFacts } from '../../lib/trace/facts.ts'
import { loadTrack } from '../../lib/track/load.ts'
import { packageRoot } from '../../lib/track/root.ts'
import { programsIn, solutionFile } from '../../lib/track/solutions.ts'
import { eventsOf } from '../support/run.ts'

const draws = Number(process.env.SCHEDULES ?? 15)
const served = ['1.1', '1.2', '1.5', '4.1', '4.2', '4.4']
const tasks = loadTrack(packageRoot()).tasks.filter(({ number }) => served.includes(number))
const realms = new RealmPool()

describe.each(tasks)('the schedules of $number', async (task) => {
  const grader: Explorable = (await import(join(task.folder, 'grader.ts'))).default
  const { schedules } = grader
  const programs = await Promise.all([solutionFile(task), ...programsIn(task, 'variants')].map(programOf))
  const sizes = sizesOf(schedules)

  it.each(sizes.slice(0, draws < 1000 ? 2 : 6))(
    'are as many as plain enumeration counts: $nodes nodes, $values values, $faults faults',
    (size) => {
      const setting = settingOf(schedules, size)
      const program = programs[0] as RealmProgram
      const histories = new Histories(setting.plan, program)
      const from = (cluster: Cluster, choices: Choices): number =>
        choices.isOver(cluster)
          ? 1
          : [...choices.after(cluster)].reduce((sum, next) => sum + from(next, choices), 0)
      const { schedules: searched } = program.attend(() =>
        new Search(setting, 1e9, histories, { ended() {}, goesOn() {} }).run(),
      )
      let count = 0
      for (let placing = 0; placing < size.nodes ** size.values; placing++) {
        const at = setting.requests.map((_, value) => Math.floor(placing / size.nodes ** value) % size.nodes)
        const choices = new Choices(setting, new Histories(setting.plan, program), at)
        count += from(choices.begin(), choices)
      }
      program.release({ whole: true })
      expect(searched).toBe(count)
    },
  )

  it('replay in the simulator with the same messages in the same order, and right programs pass them', () => {
    const random = createRandom(1, 'schedules')
    for (let drawn = 0; drawn < draws; drawn++) {
      const [size, program] = [pick(random, sizes), pick(random, programs)]
      const setting = settingOf(schedules, size)
      const at = setting.requests.map(() => integer(random, 0, size.nodes - 1))
      const choices = new Choices(setting, new Histories(setting.plan, program), at)
      const { last, calmAt } = program.attend(() => {
        let cluster = choices.begin()
        while (!choices.isOver(cluster)) cluster = pick(random, [...choices.after(cluster)])
        return choices.end(cluster)
      })
      const schedule = scheduleOf(last.choices, calmAt, setting.network)
      const plan = planOfSchedule(schedules, size, { at: at.map((node) => `n${node + 1}`), schedule })
      const recorder = createMemoryRecorder()
      const trace = { version: 1 as const, plan, end: program.run(plan, recorder), events: recorder.events }
      program.release({ whole: true })
      const run = { trace, facts: gatherFacts(trace) }
      const which = `draw ${drawn}, program ${programs.indexOf(program)}: ${JSON.stringify({ size, at, schedule })}`
      expect
        .soft(
          plan.nodes.map((node) => messagesTo(run, node, last.now / 1000)),
          which,
        )
        .toEqual(last.histories.map(messagesIn))
      expect
        .soft(
          judge(grader, run)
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
  return eventsOf(run, 'deliver')
    .filter(({ dest, at }) => dest === node && at <= until)
    .map(({ src, message }) => `${src} ${JSON.stringify(run.facts.sent[message]?.event.body)}`)
}

function messagesIn(history: History): string[] {
  const messages: string[] = []
  for (let one: History | undefined = history; one !== undefined; one = one.before)
    if (one.happening.kind === 'message')
      messages.unshift(`${one.happening.message.src} ${JSON.stringify(one.happening.message.body)}`)
  return messages
}
