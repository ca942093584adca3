import { sum } from '../../../common/collections.ts'
import type { Body } from '../../../simulator/protocol/message.ts'

type Add = { request: Body }

export const getDelta = ({ request }: Add) => Number(request.delta)

/** What a counter must converge to. */
export const sumDeltas = (adds: Add[]) => sum(adds.map(getDelta))
