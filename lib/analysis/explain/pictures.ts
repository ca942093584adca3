import { compareNaturally, groupBy } from '../../common/collections.ts'
import { formatExactTime, formatList, formatValue } from '../../common/format.ts'
import type { ExplainedEvent, Picture, SpreadRow, TallyRow, TreeRow } from '../../report/explanation.ts'
import type { CheckResult } from '../../report/report.ts'
import { getReportedNeighbors } from '../../rules/checks/overlay/tree-info.ts'
import type { Run } from '../../rules/checks/run.ts'
import { toMicros } from '../../simulator/cluster/event-queue.ts'
import { isOpenAt } from '../../simulator/trace/replica-state.ts'
import type { Subject } from './subject.ts'
import { maxPictureRows } from './tally.ts'

/** The picture that the check asks for. It's a sequence if the run has nothing to draw that picture from. */
export function buildPicture(
  check: CheckResult,
  subject: Subject,
  events: ExplainedEvent[],
  run: Run,
): Picture {
  const builders = {
    sequence: () => undefined,
    spread: buildSpread,
    tally: () => check.tally,
    bytes: () => check.tally,
    peers: buildPeerTally,
    tree: buildTree,
  }
  return (
    builders[check.picture ?? 'sequence'](check, subject, run) ?? buildSequence(check, subject, events, run)
  )
}

function buildSequence(
  { nodes: wrong = [], value, at: failedAt }: CheckResult,
  { steps, endsAt }: Subject,
  events: ExplainedEvent[],
  run: Run,
): Picture {
  // A message that was never sent has no arrow, so only its step names the receiver.
  const cited = steps.flatMap(({ node, link, isContext }) => (isContext ? [] : [node, link?.from, link?.to]))
  const involved = new Set([...cited, ...events.flatMap(({ node, arrow }) => [node, arrow?.from, arrow?.to])])
  const isSetElement =
    value !== undefined && run.index.replicaState.has(value) && !run.index.replicaState.get(value)?.record
  const hasOutcome = isSetElement && wrong.length > 0 && run.nodes.length > 1
  if (hasOutcome && !wrong.some((node) => cited.includes(node))) involved.add(wrong[0])
  const nodes = run.nodes.filter((node) => involved.has(node)).sort(compareNaturally)
  if (!hasOutcome) return { kind: 'sequence', nodes }
  const states = nodes.map((node) => {
    const hasAt = (at: number) => run.replicas.spansOf(node, value).some((span) => isOpenAt(span, at))
    const has = hasAt(endsAt)
    const isDown =
      run.events('crash', 'start').findLast((event) => event.node === node && event.at <= endsAt)?.kind ===
      'crash'
    return {
      node,
      text: isDown ? 'down' : `${has ? 'has' : 'lacks'} ${formatValue(value)}`,
      // A node may have recovered between the failure and the last step.
      isWrong: wrong.includes(node) && has === hasAt(failedAt ?? endsAt),
    }
  })
  return { kind: 'sequence', nodes, outcome: { at: endsAt, states } }
}

/** The nodes on the cited route get a row each, and the others share one, or two if only some were late. */
function buildSpread(
  { at: limitAt }: CheckResult,
  { value, nodes: route, endsAt }: Subject,
  run: Run,
): Picture | undefined {
  const arrivals = value === undefined ? [] : [...run.replicas.learned(value).values()]
  const [first] = arrivals
  if (value === undefined || first === undefined) return undefined
  const to = Math.max(endsAt, ...arrivals.map(({ at }) => at))
  // A check that no arrival was late for fails at the last one, and a rounding error mustn't turn that into a limit.
  const isLate = (at: number) => limitAt !== undefined && toMicros(at) > toMicros(limitAt)
  const cited = arrivals.filter(({ node }) => node === first.node || route.includes(node))
  const shown =
    cited.length < maxPictureRows ? cited : [...cited.slice(0, maxPictureRows - 2), ...cited.slice(-1)]
  const rows = shown.map((arrival): SpreadRow => {
    const { node, at } = arrival
    const { kind, from } = run.triggerOf(arrival)
    return {
      label: node,
      nodes: [node],
      arrivesAt: at,
      note: `at ${formatExactTime(at)}${kind === 'timer' ? '' : `, via ${from}`}`,
      isWrong: isLate(at),
    }
  })
  const others = arrivals.filter((arrival) => !shown.includes(arrival))
  for (const group of groupBy(others, ({ at }) => isLate(at)).values()) {
    const last = group.at(-1) ?? group[0]
    const nodes = group.map(({ node }) => node)
    rows.push({
      label: nodes.length === 1 ? last.node : `${nodes.length} others`,
      nodes,
      arrivesAt: last.at,
      note: `${nodes.length === 1 ? 'at' : 'all by'} ${formatExactTime(last.at)}`,
      isWrong: isLate(last.at),
    })
  }
  rows.sort((a, b) => Number(a.arrivesAt) - Number(b.arrivesAt))
  const missed = run.liveNodes.filter((node) => !run.replicas.learned(value).has(node))
  if (missed.length > 0)
    rows.push({
      label: missed.length === 1 ? String(missed[0]) : `${missed.length} others`,
      nodes: missed,
      note: 'never',
      isWrong: true,
    })
  const partitions = run.partitions
    .filter((other) => other.from < to && other.to > first.at)
    .map((other) => ({ from: Math.max(other.from, first.at), to: Math.min(other.to, to) }))
  return {
    kind: 'spread',
    value,
    ...(first.record && { record: first.record }),
    from: first.at,
    to,
    limitAt: limitAt !== undefined && limitAt > first.at && isLate(to) ? limitAt : undefined,
    rows,
    partitions,
  }
}

/** Whom the node at fault chose. Peers with the same count share a row, and so do those between the extremes. */
function buildPeerTally(
  _check: CheckResult,
  { nodes: [sender], endsAt }: Subject,
  run: Run,
): Picture | undefined {
  const sent =
    sender === undefined ? [] : run.forwards({ from: sender }).filter(({ event }) => event.at <= endsAt)
  if (sent.length === 0) return undefined
  const peers = run.nodes.filter((node) => node !== sender)
  const counts = groupBy(peers, (peer) => sent.filter(({ event }) => event.dest === peer).length)
  const all = [...counts].sort(([a], [b]) => b - a)
  const toRow = ([count, nodes]: [number, string[]]): TallyRow => ({
    label: formatList(nodes, 3),
    nodes,
    count,
    note: nodes.length > 1 ? 'each' : '',
  })
  const middle = all.length > maxPictureRows ? all.slice(2, -2) : []
  const between = middle.flatMap(([, nodes]) => nodes)
  const rows =
    middle.length === 0
      ? all.map(toRow)
      : [
          ...all.slice(0, 2).map(toRow),
          {
            label: `${between.length} others`,
            nodes: between,
            count: middle[0]?.[0] ?? 0,
            note: 'each, at most',
          },
          ...all.slice(-2).map(toRow),
        ]
  return {
    kind: 'tally',
    unit: 'messages',
    caption: `Messages from ${sender} to each peer by ${formatExactTime(endsAt)}, without replies`,
    rows,
  }
}

/** The overlay that the nodes report or, if the failure is about a value, the tree of its first deliveries. */
function buildTree(
  { value, nodes: wrong = [], reason }: CheckResult,
  { steps }: Subject,
  run: Run,
): Picture | undefined {
  const arrivals = value === undefined ? [] : [...run.replicas.learned(value).values()]
  const receivers = groupBy(arrivals, (arrival) => run.triggerOf(arrival).from ?? '')
  const neighbors =
    value === undefined
      ? getReportedNeighbors(run)
      : new Map([...receivers].map(([node, group]) => [node, group.map((arrival) => arrival.node)]))
  // No single tree shows a node whose replies disagree.
  if (neighbors.size === 0 || reason === 'tree-changed') return undefined
  const root = arrivals[0]?.node ?? steps.find(({ isContext }) => !isContext)?.node ?? ''
  const unvisited = new Set(run.nodes)
  const rows: TreeRow[] = []
  function visit(node: string, depth: number, parent?: string): void {
    const listed = neighbors.get(node)
    const children = (listed ?? []).filter((child) => unvisited.delete(child))
    const others = (listed ?? []).filter((other) => other !== parent && !children.includes(other))
    const omitsParent = value === undefined && parent !== undefined && listed?.includes(parent) === false
    const note = [
      value === undefined && listed?.length === 0 && !omitsParent && 'lists no neighbors',
      others.length > 0 && `${children.length > 0 || parent ? 'also ' : ''}lists ${formatList(others)}`,
      omitsParent && `doesn't list ${parent}`,
    ]
      .filter(Boolean)
      .join(', ')
    const row = { path: [node], depth, children, note, isWrong: wrong.includes(node) }
    const above = rows.at(-1)
    const extendsPath = above?.note === '' && above.children.length === 1 && above.children[0] === node
    if (extendsPath)
      Object.assign(above, {
        path: [...above.path, node],
        children,
        note,
        isWrong: above.isWrong || row.isWrong,
      })
    else if (children.length > 0 || depth === 0 || note !== '') rows.push(row)
    for (const child of children) visit(child, extendsPath ? depth : depth + 1, node)
  }
  for (const start of [root, ...run.nodes.filter((node) => neighbors.get(node)?.length)])
    if (unvisited.delete(start)) visit(start, 0)
  const caption =
    value === undefined
      ? 'The neighbors that the nodes report in tree_info'
      : `The first deliveries of ${formatValue(value)}`
  return { kind: 'tree', caption, rows }
}
