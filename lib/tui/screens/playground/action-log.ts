import { formatExactTime } from '../../../common/format.ts'
import { listActions } from '../../../playground/play/actions.ts'
import { describeAction, formatBody } from '../../../render/format/actions.ts'
import { sanitize } from '../../../render/format/text.ts'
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
  const operations = play.viewer?.network.index.operations ?? []
  const rows = listUserActions(play).slice(-count)
  const timeWidth = Math.max(8, ...rows.map(({ at }) => formatExactTime(at).length))
  return rows.map(({ at, action }) => {
    const text = describeAction(action, play.plan.nodes)
    const line = `${paint('quiet', formatExactTime(at).padStart(timeWidth))}  ${sanitize(text)}`
    if (action.kind !== 'request') return line
    const operation = operations.find(
      ({ invokedAt, node, client, request }) =>
        invokedAt >= at &&
        node === action.node &&
        client === action.client &&
        request.type === action.body.type,
    )
    return `${line} ${symbols.arrows.right} ${paint('accent', describeReply(operation, getClock(play)))}`
  })
}

function describeReply(operation: Operation | undefined, clock: number): string {
  if (operation?.reply && operation.reply.at <= clock) return sanitize(formatBody(operation.reply.body))
  return (operation?.timedOutAt ?? Infinity) <= clock ? 'timed out' : 'no reply yet'
}
