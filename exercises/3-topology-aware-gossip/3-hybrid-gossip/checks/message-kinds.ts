import { type Run, treeMessageType } from '#checks'
import { isForward, type SentMessage } from '#trace'

export function hasTreeMessages({ index }: Run): boolean {
  return index.serverMessages.some(({ event }) => event.body.type === treeMessageType)
}

/** Excludes replies. */
export function findGossip({ index }: Run): SentMessage[] {
  return index.serverMessages.filter((sent) => isForward(sent) && sent.event.body.type !== treeMessageType)
}
