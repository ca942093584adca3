import { checkNeighborsOnly, type Finding, formatTime, formatType, type Run } from '#checks'

/** Every node-to-node message goes to a neighbour, and none to its own sender. */
export function onlyToNeighbours(run: Run): Finding {
  for (const { event } of run.index.serverMessages) {
    const { src, dest, at, body } = event
    if (src !== dest) continue
    return {
      kind: 'fails',
      at,
      message: `At ${formatTime(at)} ${src} sent ${formatType(body.type)} to itself. A node is no neighbour of its own; what it wants to know it knows already.`,
    }
  }
  return checkNeighborsOnly(run)
}
