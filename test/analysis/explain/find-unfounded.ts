import { formatExactTime, formatValue } from '../../../lib/common/format.ts'
import type { ExplainedEvent, Explanation, Picture } from '../../../lib/report/explanation.ts'
import type { Run } from '../../../lib/rules/checks/run.ts'
import type { RecordedCall } from '../../../lib/runtime/program/code-recording.ts'
import { getBodyBytes } from '../../../lib/simulator/trace/lazy-body.ts'

/** Something that an explanation says, and whether its run bears it out. */
type Claim = [what: string, holds: boolean]

const listNumbers = (text: string): string[] =>
  text.replace(/\\u\w{4}|\\[bfnrt]/g, ' ').match(/(?<![\w.])\d+(\.\d+)?/g) ?? []
/** Without the counts of omitted items, checksums, and words that were cut short. */
const stripOmissions = (text: string) =>
  text.replace(/and [\d,]+ (more|others?)|[\w.]*…[\w.]*|[\w.]*\.{3}[^"]*"#\w{4}|#\w{4}/g, '')

/** The nodes, values and times in an explanation that don't occur in the run. `calls` is a recording of that run. */
export function findUnfounded(explanation: Explanation, run: Run, calls: RecordedCall[]): string[] {
  const { headline, cause, events, picture, opensOn } = explanation
  const claims: Claim[] = [
    ['the opening event', events[opensOn] !== undefined],
    ['the time order', events.every(({ at }, index) => at >= (events[index - 1]?.at ?? 0))],
    ...checkNames(headline, run),
    ...checkNames(cause?.observed ?? '', run),
    ...checkNames(JSON.stringify(picture), run),
    ...checkPicture(picture, run),
    ...events.flatMap((event) =>
      checkEvent(event, run, calls).map(([what, holds]): Claim => [`${what} of "${event.text}"`, holds]),
    ),
  ]
  return claims.flatMap(([what, holds]) => (holds ? [] : what))
}

/** A node outside the cluster occurs in the run too if a message is sent to it, or a client's request names it. */
function checkNames(text: string, run: Run): Claim[] {
  return [...new Set(text.match(/\bn\d+\b/g))].map((node) => [
    `${node} in "${text}"`,
    run.nodes.includes(node) ||
      run.messages({ to: node }).length > 0 ||
      run.requests().some(({ request }) => JSON.stringify(request).includes(`"${node}"`)),
  ])
}

function checkEvent(event: ExplainedEvent, run: Run, calls: RecordedCall[]): Claim[] {
  const { at, node, eventId, kind, text, arrow, changes, calls: shown = [], comparison } = event
  const traced = run.trace.events[eventId ?? -1]
  const hasCall = (node: string | undefined, at: number) =>
    calls.some((call) => call.node === node && call.at === at)
  const claims: Claim[] = [
    ...checkNames(
      [node, text, arrow?.remark, comparison?.node, ...shown.map(({ title }) => title)].join(' '),
      run,
    ),
    [`the time ${at}`, at >= 0 && at <= run.endsAt],
  ]
  // Something that didn't happen may cite the event that should have caused it.
  if (eventId !== undefined)
    claims.push(['the trace event', kind === 'missing' ? !!traced : traced?.at === at])
  if (kind === 'timer') claims.push(['the timer', hasCall(node, at)])
  // A node that merged a peer's message also gets the call that changed a peer.
  const hasPeerCall = shown[1]?.node !== shown[0]?.node
  claims.push(['at most two calls, and that of a peer', shown.length <= (hasPeerCall ? 3 : 2)])
  for (const call of shown) claims.push(['the call', hasCall(call.node, call.at)])
  const message = traced && 'message' in traced ? run.index.sent[traced.message] : undefined
  if (arrow && message) {
    const { src, dest, body } = message.event
    const sent = listNumbers(JSON.stringify(body))
    const fates = {
      delivered: message.deliveries.length > 0,
      dropped: message.drops.length > 0,
      'in-flight': true,
    }
    claims.push(
      ['the ends', arrow.from === src && arrow.to === dest],
      ['the type', arrow.label.startsWith(body.type)],
      ['the payload', listNumbers(stripOmissions(arrow.label)).every((number) => sent.includes(number))],
      ['the outcome', fates[arrow.outcome]],
    )
  } else if (arrow) claims.push(['the message', false])
  for (const change of changes) {
    const recorded = change.isVariable
      ? calls
          .flatMap((call) => (call.node === change.node ? call.changes : []))
          .map(({ path, from, to }) => [path, from, to])
      : run
          .events('learn', 'forget')
          .flatMap(({ node, value, cause = -1 }) =>
            node === change.node && message?.deliveries.some(({ id }) => id === cause) ? value : [],
          )
    const known = new Set(listNumbers(recorded.flat(2).join(' ')))
    // The effect of a message that is drawn as one arrow ends with the time of its delivery.
    const times = message?.deliveries.map((delivery) => ` at ${formatExactTime(delivery.at)}`) ?? []
    const effect = change.text.slice(
      0,
      change.text.length - (times.find((time) => change.text.endsWith(time))?.length ?? 0),
    )
    const isKnown = listNumbers(stripOmissions(effect)).every((number) => known.has(number))
    claims.push([`the change "${change.text}"`, recorded.length > 0 && isKnown])
  }
  return claims
}

function checkPicture(picture: Picture, run: Run): Claim[] {
  switch (picture.kind) {
    case 'sequence': {
      const { at = 0, states = [] } = picture.outcome ?? {}
      const past = run.events('learn', 'forget', 'crash', 'start').filter((event) => event.at <= at)
      return [
        [`the outcome's time ${at}`, at <= run.endsAt],
        ...states.map(({ node, text }): Claim => {
          const own = past.filter((event) => event.node === node)
          const isAbout = (event: (typeof past)[number]) =>
            'value' in event && text.endsWith(` ${formatValue(event.value)}`)
          const isDown = own.findLast((event) => !('value' in event))?.kind === 'crash'
          const has = own.findLast((event) => isAbout(event) || event.kind === 'crash')?.kind === 'learn'
          const expected = isDown ? 'down' : has ? 'has' : 'lacks'
          return [
            `${node} ${text}`,
            text.startsWith(expected) && (isDown || run.events('learn').some(isAbout)),
          ]
        }),
      ]
    }
    case 'spread': {
      const learned = run.events('learn').filter(({ value }) => value === picture.value)
      const arrivalAt = (node: string) => learned.find((event) => event.node === node)?.at
      return [
        ["the spread's interval", picture.from === learned[0]?.at && picture.to <= run.endsAt],
        ...picture.rows.map(
          ({ label, nodes, arrivesAt }): Claim => [
            `the arrival at ${label}`,
            arrivesAt === undefined
              ? nodes.every((node) => arrivalAt(node) === undefined)
              : Math.max(...nodes.map((node) => arrivalAt(node) ?? Infinity)) === arrivesAt,
          ],
        ),
        ...picture.partitions.map(
          ({ from, to }): Claim => [
            `the partition at ${from}`,
            run.partitions.some((other) => other.from <= from && to <= other.to),
          ],
        ),
      ]
    }
    case 'tally':
      // A tally may count only some messages, such as those with one value, so the run gives an upper bound.
      return picture.rows.map(({ label, nodes, count }) => {
        const isType = run.messages({ type: label }).length > 0
        const isPeers = !isType && !label.endsWith('other types')
        const messages = run
          .messages(isType ? { type: label } : {})
          .filter(({ event }) => nodes.includes(isPeers ? event.dest : event.src))
        const sizes = messages.map(({ event }) => (picture.unit === 'bytes' ? getBodyBytes(event.body) : 1))
        return [`the count of ${label}`, count <= sizes.reduce((total, size) => total + size, 0)]
      })
    case 'tree':
      return picture.rows.flatMap(({ path, children }) => {
        const links = [
          ...path.slice(1).map((to, index) => [path[index], to]),
          ...children.map((to) => [path.at(-1), to]),
        ]
        return links.map(
          ([from, to]): Claim => [
            `the link from ${from} to ${to}`,
            run.index.sent.some(
              ({ event: { src, dest, body } }) =>
                src === from &&
                (dest === to || (Array.isArray(body.neighbors) && body.neighbors.includes(to ?? ''))),
            ),
          ],
        )
      })
  }
}
