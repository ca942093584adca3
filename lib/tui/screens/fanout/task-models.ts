import { tuningModel } from '../../../demos/fanout/tuning.ts'
import { type FanoutSettings, unset } from './inputs.ts'

/** The settings of a task's debrief. `difference` says why the calculator's numbers don't match it, if they don't. */
export type TaskModel = { task: string; settings: Partial<FanoutSettings>; difference?: string }

const periodicGossip = {
  nodes: 25,
  model: 'forever',
  fanout: 2,
  intervalMs: 200,
  latencyMs: 12,
  deadlineMs: 5000,
} as const

/** The tasks whose debriefs measure how random gossip spreads. Where the learner chooses K and the interval, these are 2.3's. */
export const taskModels: TaskModel[] = [
  {
    task: '1.3',
    settings: { ...periodicGossip, loss: 0.2 },
    difference:
      "Task 1.3's debrief runs your own protocol on a grid. Here, a node can pick any peer, so the times differ.",
  },
  {
    task: '2.1',
    settings: { nodes: 25, model: 'once', fanout: 2, rounds: unset },
    difference:
      'In task 2.1, a node never sends a value back to its sender. Here it may, so the same K reaches fewer nodes than in the debrief.',
  },
  { task: '2.2', settings: { nodes: 25, model: 'forever', rounds: 5 } },
  {
    task: '2.3',
    settings: { ...periodicGossip, loss: 0.3 },
    difference:
      "Here, nodes only push one value. Task 2.3's debrief times many values, and your nodes may also pull, so the times differ.",
  },
  {
    ...tuningModel,
    difference:
      'Here, nodes only push one value. In task 2.5, values share messages, and your nodes may also pull, so costs and times differ.',
  },
]
