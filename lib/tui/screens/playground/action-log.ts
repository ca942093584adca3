import { isDeepStrictEqual } from 'node:util'
import { formatExactTime } from '../../../common/format.ts'
import { listActions } from '../../../playground/play/actions.ts'
import { describeAction, formatBody } from '../../../render/format/actions.ts'
import { sanitize } from '../../../render/format/text.ts'
import type { PlannedOperation } from '../../../simulator/trace/plan.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { Theme } from '../../kit/hooks/use-theme.ts'
import { getClock, type PlayState } from './state.ts'

/** The actions up to the clock, without steady traffic. */
export function listUserActions(play: PlayState) {
  const clock = getClock(play)
  return listActions(play.plan).filter(
    ({ at, action }) => at <= clock && !(action.kind === 'request' && action.isTraffic),
  )
}

/** The last `count` actions, oldest first, each request with its reply. */
export function listActionLines(play: PlayState, { paint, symbols }: Theme, count = 500): string[] {
  const rows = listUserActions(play).slice(-count)
  const timeWidth = Math.max(8, ...rows.map(({ at }) => formatExactTime(at).length))
  return rows.map(({ at, action }) => {
    const operation = action.kind === 'request' ? findOperation(play, { ...action, at }) : undefined
    const text = operation
      ? `${operation.node}: ${formatBody(operation.request)}`
      : describeAction(action, play.plan.nodes)
    const line = `${paint('quiet', formatExactTime(at).padStart(timeWidth))}  ${sanitize(text)}`
    if (action.kind !== 'request') return line
    return `${line} ${symbols.arrows.right} ${paint('accent', describeReply(operation, getClock(play)))}`
  })
}

/** A request as it was sent. It may have waited behind others from its client, so the time alone doesn't identify it. */
function findOperation(
  play: PlayState,
  planned: Partial<PlannedOperation> & { at: number },
): Operation | undefined {
  const { at, body, copies = {}, appends } = planned
  const fixed = appends ? ['type', 'key'] : Object.keys(body ?? {}).filter((field) => !(field in copies))
  const sent = play.viewer?.network.index.operations.find(
    ({ invokedAt, node, client, request }) =>
      invokedAt >= at &&
      node === planned.node &&
      client === planned.client &&
      fixed.every((field) => field === 'msg_id' || isDeepStrictEqual(request[field], body?.[field])),
  )
  return sent && sent.invokedAt <= getClock(play) ? sent : undefined
}

function describeReply(operation: Operation | undefined, clock: number): string {
  if (operation?.reply && operation.reply.at <= clock) return sanitize(formatBody(operation.reply.body))
  return (operation?.timedOutAt ?? Infinity) <= clock ? 'timed out' : 'no reply yet'
}
