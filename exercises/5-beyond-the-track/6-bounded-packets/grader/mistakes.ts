import { cite, format, type Mistake, type Run, type Violation } from '#checks'
import { missingReply } from '#mistakes'
import { getMessageBytes } from '#trace'
import { findGap, findLateProgress, findOversizedMessage, type MissingWrite } from './explain.ts'
import { findRestartBefore, listWinners, maxPacketBytes } from './model.ts'

/** The most by which a message counts as slightly too large: more than any header, and less than a packet. */
const slightlyOverBytes = 200

const reasons = ['not-converged', 'write-after-restart-missing']

function toMissingWrite(run: Run, finding: Violation | undefined): MissingWrite[] {
  const write = finding && listWinners(run, finding.at).find(({ key }) => key === finding.key)
  const node = finding?.nodes?.[0]
  return finding && write && node ? [{ write, node, deadline: finding.at }] : []
}

/** The missing write, unless other writes are still arriving. It may then only be waiting for its turn. */
const toStuckWrite = (run: Run, finding: Violation | undefined) =>
  toMissingWrite(run, finding).filter((missing) => findLateProgress(run, missing) === undefined)

const isFarOver = (run: Run) =>
  run
    .messages({ droppedBy: 'too-large' })
    .some((sent) => getMessageBytes(sent) > maxPacketBytes + slightlyOverBytes)

function* citeOversizedMessage(run: Run, finding: Violation | undefined) {
  for (const missing of toMissingWrite(run, finding)) {
    const sent = findOversizedMessage(run, missing)
    if (sent === undefined) continue
    const { src, dest, body } = sent.event
    const size = format.count(getMessageBytes(sent), 'byte')
    const excess = format.number(getMessageBytes(sent) - maxPacketBytes)
    const text = `${src} sent ${dest} ${format.type(body.type)} with ${size}, which is ${excess} over the limit.`
    yield cite([sent], text)
  }
}

export const mistakes: Mistake[] = [
  missingReply,
  {
    slug: 'header-not-counted',
    title: 'Messages are slightly too large',
    cause: 'The program may measure only the payload of this message, or count characters instead of bytes.',
    fix: 'Check that every type of message leaves room for src, dest, type, message IDs, commas and any digest, counted in UTF-8 bytes.',
    reasons,
    evidence: (run, finding) => (isFarOver(run) ? [] : citeOversizedMessage(run, finding)),
    isRefutedBy: isFarOver,
  },
  {
    slug: 'unbounded-message',
    title: 'Messages are too large',
    cause:
      'A message may grow with the store, or be limited by a count of entries or characters instead of bytes.',
    fix: 'Stop adding to a message before it exceeds 1,400 UTF-8 bytes. That applies to digests too.',
    reasons,
    evidence: citeOversizedMessage,
  },
  {
    slug: 'slow-repair',
    title: 'Catching up is too slow',
    cause:
      'Entries were still arriving near the deadline, so the node probably receives too few in each second.',
    fix:
      'Check that each packet is full of entries that the peer lacks. ' +
      'If it is, gossip more often, or ask again as soon as a full packet arrives.',
    reasons,
    *evidence(run, finding) {
      for (const missing of toMissingWrite(run, finding)) {
        const progress = findLateProgress(run, missing)
        if (progress) yield cite([missing.write.operation, progress.last], progress.text)
      }
    },
  },
  {
    slug: 'versions-restart',
    title: "A restarted node's writes don't spread",
    cause:
      'The node may number its writes from 1 again. ' +
      'Peers that keep the version that they saw before the restart then skip the writes up to it.',
    fix: 'If peers track a version for each writer, check that they start again from 0 for each new generation of that writer.',
    reasons: ['write-after-restart-missing'],
    *evidence(run, finding) {
      for (const { write, node, deadline } of toStuckWrite(run, finding)) {
        const restart = findRestartBefore(run, write)
        const earlier = run.exchanges('write').find((other) => other.node === write.node)
        if (!restart || !earlier || earlier.arrival.id > restart.id) continue
        const text =
          `${write.node} accepted writes before and after its restart at ${format.time(restart.at)}. ` +
          `${node} still lacked a later one, to ${format.value(write.key)}, at ${format.time(deadline)}.`
        yield cite([earlier.operation, restart, write.operation], text)
      }
    },
    isRefutedBy: (run, hasFailed) =>
      hasFailed && run.events('crash').length === 0 && !['idle', 'one-key'].includes(run.plan.scenario),
  },
  {
    slug: 'skips-large-entry',
    title: 'A large entry is skipped',
    cause:
      "The sender may go on to smaller entries when one doesn't fit. " +
      "If they raise the receiver's version past the skipped one, it never asks for it.",
    fix: "If one of a writer's entries doesn't fit, leave out that writer's later entries too, and send it in the next packet.",
    reasons,
    *evidence(run, finding) {
      for (const missing of toStuckWrite(run, finding)) {
        const { write, node } = missing
        const gap = findGap(run, missing)
        const measure = ({ key, value }: typeof write) => JSON.stringify([key, value]).length
        if (!gap?.earlier.length || gap.later.some((other) => measure(other) >= measure(write))) continue
        const text =
          `A message to ${node} had earlier and later writes of ${write.node}, ` +
          `but not the longer one to ${format.value(write.key)} between them. ` +
          'No other message had it either.'
        yield cite([write.operation, gap.message], text)
      }
    },
  },
  {
    slug: 'newest-first',
    title: 'Older writes are skipped',
    cause:
      "The newest entries may fill the packet. If they raise the receiver's version past the older ones, it never asks for those.",
    fix: "If peers track a version for each writer, send that writer's entries oldest first, so that a version stands for every entry up to it.",
    reasons,
    *evidence(run, finding) {
      for (const missing of toStuckWrite(run, finding)) {
        const { write, node } = missing
        const gap = findGap(run, missing)
        if (!gap?.hasNewest || gap.earlier.length > 0 || getMessageBytes(gap.message) < maxPacketBytes / 2)
          continue
        const laterWrites = format.count(gap.later.length, 'later write')
        const text =
          `A message to ${node} had ${laterWrites} of ${write.node}, including its newest, ` +
          `but not the older one to ${format.value(write.key)}. ` +
          'No other message had it either.'
        yield cite([write.operation, gap.message], text)
      }
    },
  },
]
