import grader from '../../exercises/1-naive-broadcast/1-basic-broadcast/grader/grader.ts'
import { createPlaygroundPlan } from '../../lib/playground/play/setup.ts'
import type { PlaygroundServices } from '../../lib/tui/kit/store/playground-services.ts'
import flood from '../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { runPlan } from '../support/run.ts'
import { fakeServices } from './fakes.ts'

/** A paused playground that runs the solution of task 1.1 in this process. */
export const playground: PlaygroundServices = {
  ...fakeServices().playground,
  load: async (task) => ({
    task,
    grader,
    plan: createPlaygroundPlan(grader, { seed: 1 }),
    at: 1,
    ownFile: 'own.ts',
    referenceFile: 'reference.ts',
    isReference: false,
    isStub: false,
    isPlaying: false,
    hasTraffic: false,
  }),
  build: async () => ({ run: { runTo: async (plan) => runPlan(flood, plan).trace, close() {} } }),
  save: async () => ({ file: 'saved', command: 'replay' }),
}
