import { replicaSchedules } from '../../../shared-schedules.ts'
import { contract } from '../bounds.ts'
import { addRequest, mergeRequest } from './histories.ts'

/** Covers a number, a duplicate within a merge, a falsy element and a numeric string. */
export const schedules = replicaSchedules(contract, [
  addRequest(7),
  mergeRequest(['b', 'b']),
  addRequest(''),
  mergeRequest(['7']),
])
