import type { Run } from '#checks'
import type { Operation } from '#trace'
import { type DigestSample, findDigestSamples } from './digests.ts'

/** Two consecutive digests from one node, and the client requests that it received in between. */
export type DigestPair = { before: DigestSample; after: DigestSample; operations: Operation[] }

/** Skips pairs where a message from another node arrived in between. */
export function findDigestPairs(run: Run): DigestPair[] {
  const { index } = run
  const samples = findDigestSamples(run)
  return run.trace.plan.nodes.flatMap((node) => {
    const nodeSamples = samples.filter((sample) => sample.node === node)
    return nodeSamples.slice(1).flatMap((after, position): DigestPair[] => {
      const before = nodeSamples[position] as DigestSample
      const isBetween = ({ id }: { id: number }) => id > before.deliveryEventId && id < after.deliveryEventId
      const hasPeerTraffic = index.serverMessages.some(
        ({ event, deliveries }) => event.dest === node && deliveries.some(isBetween),
      )
      const operations = index.operations.filter(
        (operation) => operation.node === node && operation.sent.deliveries.some(isBetween),
      )
      return hasPeerTraffic ? [] : [{ before, after, operations }]
    })
  })
}

export function hasSameDigest({ before, after }: DigestPair): boolean {
  return JSON.stringify(before.digest) === JSON.stringify(after.digest)
}

export function hasSameSet({ before, after }: DigestPair): boolean {
  return before.setKey === after.setKey
}

/** The requests between the two digests that carry values. */
export function getWrites({ operations }: DigestPair): Operation[] {
  return operations.filter(({ request: { type, remote_messages: list } }) => {
    return type === 'broadcast' || (type === 'digest_sync' && Array.isArray(list) && list.length > 0)
  })
}
