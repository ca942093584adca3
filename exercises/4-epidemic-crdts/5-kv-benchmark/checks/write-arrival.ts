import type { Run } from '#checks'
import type { StoreWrite } from '#trace'

/** When a write's value first reached a node, in whatever message; undefined when it did not, or nobody can tell. */
export function arrivalOf({ index }: Run, write: StoreWrite, node: string): number | undefined {
  const written = withoutQuotes(write)
  return index.serverMessages.find(
    ({ event, deliveries }) =>
      event.dest === node &&
      event.at >= write.received.at &&
      deliveries.length > 0 &&
      JSON.stringify(event.body).includes(written),
  )?.deliveries[0]?.at
}

export function withoutQuotes({ value }: StoreWrite): string {
  return typeof value === 'string' ? value : JSON.stringify(value)
}
