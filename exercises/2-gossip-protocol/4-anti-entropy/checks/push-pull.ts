import {
  type Finding,
  fail,
  findPayloadValues,
  getWrittenValues,
  holds,
  pluralize,
  type Run,
  step,
} from '#checks'
import { broadcastWorkload } from '#scenarios'
import { isForward, type SentMessage } from '#trace'
import { findRootCause, findTransfers, type Transfer } from './exchanges.ts'

/** With this many exchanges that transfer values, a push-pull protocol will have used both directions. */
const minExchanges = 12

/** A run in which only one side of the exchanges ever learned values. */
type OneWayFlow = { learner: 'initiator' | 'responder'; exchanges: number; first: Transfer }

/** Both initiators and responders must learn values from exchanges. */
export function checkPushPull(run: Run): Finding {
  const flow = detectOneWayFlow(run)
  if (flow === undefined) return holds
  const { learner, exchanges, first } = flow
  const { learn, initiator, exchangeId } = first
  const isPushOnly = learner === 'responder'
  const trigger = run.trace.events[exchangeId]
  const delivery = run.trace.events[learn.cause ?? -1]
  const responder = delivery?.kind === 'deliver' ? delivery.src : undefined
  const otherSide = isPushOnly ? initiator : responder
  return fail({
    reason: isPushOnly ? 'push-only' : 'pull-only',
    message: `In all ${exchanges} exchanges that transferred values, only the ${learner} learned any. Both sides should get the values they lack.`,
    at: learn.at,
    steps: [
      trigger && step.cause(step.event(trigger, `${initiator} initiated an exchange.`)),
      step.event(
        learn,
        `${learn.node} learned ${formatLearnedCount(run, first)} from it. ${otherSide ?? 'The responder'} learned nothing.`,
      ),
    ],
  })
}

export function detectOneWayFlow(run: Run): OneWayFlow | undefined {
  const transfers = findTransfers(run)
  const exchanges = new Set(transfers.map(({ exchangeId }) => exchangeId)).size
  const [first] = transfers
  if (first === undefined || exchanges < minExchanges) return undefined
  const learner = first.learn.node === first.initiator ? 'initiator' : 'responder'
  const isBidirectional = transfers.some(
    ({ learn, initiator }) => (learn.node === initiator) !== (learner === 'initiator'),
  )
  return isBidirectional ? undefined : { learner, exchanges, first }
}

/** Whether the responders learned nothing because the initiators never sent them a value. */
export function isPullOnly(run: Run, { learner }: OneWayFlow): boolean {
  if (learner === 'responder') return false
  const values = getWrittenValues(run, broadcastWorkload)
  // A response may be a plain message instead of an RPC reply, so go by which node initiated the exchange.
  const isResponse = ({ event }: SentMessage) => {
    const root = findRootCause(run, event)
    return (root?.kind === 'timer' || root?.kind === 'start') && root.node !== event.src
  }
  return !run.index.serverMessages.some(
    (sent) => isForward(sent) && findPayloadValues(sent.event.body, values).length > 0 && !isResponse(sent),
  )
}

function formatLearnedCount(run: Run, { learn }: Transfer): string {
  const values = run.trace.events.filter(
    (event) => event.kind === 'learn' && event.node === learn.node && event.cause === learn.cause,
  )
  return pluralize(values.length, 'value')
}
