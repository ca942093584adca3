import grader from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import { listActions } from '../../../../lib/playground/play/actions.ts'
import { createPlaygroundPlan } from '../../../../lib/playground/play/setup.ts'
import { getClusterStatus } from '../../../../lib/render/viewer/live-viewer.ts'
import type { RunViewerState } from '../../../../lib/render/viewer/viewer-state.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import type {
  PlaygroundServices,
  PlaygroundSetup,
} from '../../../../lib/tui/kit/store/playground-services.ts'
import type { PlayState } from '../../../../lib/tui/screens/playground/state.ts'
import flood from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { runPlan } from '../../../support/run.ts'
import { fakeServices, manualClock } from '../../fakes.ts'
import { flushPromises, inspect, startSession, toKeys } from '../../start-session.ts'

/** Opens the playground from the task screen. An undefined program doesn't build. */
export async function startPlayground(
  setup: Partial<PlaygroundSetup> = {},
  overrides: Partial<PlaygroundServices> = {},
) {
  const clock = manualClock()
  const world = {
    program: flood as ProgramMain | undefined,
    onSave: undefined as (() => void) | undefined,
    built: [] as string[],
    simulated: [] as Plan[],
    openRuns: 0,
    delay: Promise.resolve(),
  }
  const playground: PlaygroundServices = {
    ...fakeServices().playground,
    load: async (task, run) => ({
      task,
      grader,
      plan: run?.plan ?? createPlaygroundPlan(grader, { seed: 1 }),
      at: run?.at ?? 1,
      ownFile: 'own.ts',
      referenceFile: 'reference.ts',
      isReference: false,
      isStub: false,
      isPlaying: !run,
      hasTraffic: false,
      ...setup,
    }),
    async build(file) {
      const { program } = world
      world.built.push(file)
      if (!program) return { error: { message: 'syntax error', line: 3 } }
      world.openRuns++
      const runTo = async (plan: Plan) => {
        world.simulated.push(plan)
        await world.delay
        return runPlan(program, plan).trace
      }
      return { run: { runTo, close: () => void world.openRuns-- } }
    },
    save: async () => ({ file: 'saved', command: 'replay' }),
    ...overrides,
  }
  const watch = (_file: string, onChange: () => void) => {
    world.onSave = onChange
    return () => {
      world.onSave = undefined
    }
  }
  const { session, leaveRequests } = startSession({ playground, clock, watch })
  const press = async (...keys: string[]) => {
    for (const key of keys.flatMap(toKeys)) {
      session.press(key)
      await flushPromises()
    }
  }
  await press('enter', 'p')
  const play = () => inspect(session).play as PlayState
  return {
    session,
    leaveRequests,
    clock,
    world,
    press,
    play,
    actions: () => listActions(play().plan).map(({ action }) => action),
    agreement: () => getClusterStatus(play().viewer as RunViewerState).agreement,
    async tick(count: number) {
      for (let index = 0; index < count; index++) {
        clock.advance(100)
        await flushPromises()
      }
    },
    async saveFile(program: unknown) {
      world.program = program as ProgramMain | undefined
      world.onSave?.()
      await flushPromises()
    },
  }
}
