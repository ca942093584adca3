import { replicaSchedules } from '../../../shared-schedules.ts'
import { contract } from '../bounds.ts'
import { added, removed } from './histories.ts'

/** All about one element: requests about different ones don't race. */
export const schedules = replicaSchedules(contract, [added('x'), removed('x'), added('x'), removed('x')])
