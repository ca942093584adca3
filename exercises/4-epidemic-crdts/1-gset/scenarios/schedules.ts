import { replicaSchedules } from '../../../shared-schedules.ts'
import { contract } from '../bounds.ts'
import { added, merged } from './histories.ts'

/** A number, a list that names an element twice, and an element that is falsy. */
export const schedules = replicaSchedules(contract, [added(7), merged(['b', 'b']), added(''), merged(['7'])])
