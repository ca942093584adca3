import { formatTime, formatValue, type Run } from '#checks'
import { type Echoed, echoedIn } from './echo-answers.ts'

export function answeredIn(run: Run): Echoed[] {
  return echoedIn(run).filter(({ answer }) => answer?.back !== undefined)
}

export function toldOf({ operation: { client, node, invokedAt }, value, answer }: Echoed): string {
  const back = answer?.back === undefined ? 'never got it back' : `got back ${formatValue(answer.back)}`
  return `${client} sent ${node} ${formatValue(value)} at ${formatTime(invokedAt)} and ${back}`
}
