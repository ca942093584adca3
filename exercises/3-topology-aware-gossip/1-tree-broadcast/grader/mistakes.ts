import { cite, format, type Mistake, type Run, type Violation } from '#checks'
import { distancesFrom, getReportedNeighbors } from '#gossip'
import { echoesToSender, noDedup } from '#mistakes'
import { getForwards } from './checks.ts'

/** The simplest tree within the depth and degree limits. */
const binaryTreeAdvice =
  'For example, the node at index i of the list of node IDs can have its children at 2i + 1 and 2i + 2.'

export const mistakes: Mistake[] = [
  {
    slug: 'tree-from-topology',
    title: 'tree_info lists only topology links',
    cause:
      'The node may build its tree from the "topology" message, which is just a suggestion in this task. ' +
      'A line topology makes the tree too deep, a star makes it too wide, ' +
      'and a disconnected topology leaves nodes out.',
    fix: 'Check that the tree comes from the list of node IDs, which is the same on every node, and that tree_info reports that tree. Any two nodes can be linked.',
    reasons: ['cycle', 'disconnected', 'degree-too-high', 'diameter-too-large'],
    *evidence(run, finding) {
      const size = run.nodes.length
      const density = Object.values(run.plan.topology ?? {}).flat().length / (size * (size - 1))
      // In a small or dense topology, a tree might use only topology edges by coincidence.
      if (size < 8 || density > 0.5 || getReportedNeighbors(run).size < size || departsFromTopology(run))
        return
      yield citeReports(run, finding, `None of the ${size} nodes listed a neighbor outside the topology.`)
    },
    isRefutedBy: departsFromTopology,
  },
  {
    slug: 'asymmetric-neighbors',
    title: 'Asymmetric neighbor lists',
    cause:
      'The tree_info replies disagree about the tree. ' +
      'The nodes may be building it from their lists of peers, which all differ. ' +
      'Other causes are a neighbor list that omits the parent, and mismatched parent and child formulas.',
    fix:
      'Check that the tree comes from the list of all node IDs, ' +
      'that a node lists its parent as well as its children, and that each child computes the right parent.',
    reasons: ['asymmetric-edge'],
    *evidence(run, finding) {
      const overlay = getReportedNeighbors(run)
      const oneSided = [...overlay].flatMap(([node, neighbors]) =>
        neighbors.filter((other) => overlay.get(other)?.includes(node) === false),
      )
      const text = `The "tree_info" replies list ${format.count(oneSided.length, 'link')} at only one end.`
      yield citeReports(run, finding, text)
    },
  },
  {
    slug: 'star-overlay',
    title: 'tree_info reports a star',
    cause:
      'All nodes list a single hub. Such a tree is shallow, but the hub has to send every value to every node.',
    fix: `Give each node two to seven children. ${binaryTreeAdvice}`,
    reasons: ['degree-too-high'],
    *evidence(run, finding) {
      const hub = finding?.steps.find(({ isContext }) => !isContext)?.node
      const others = [...getReportedNeighbors(run)].filter(([node]) => node !== hub)
      if (others.length === run.nodes.length - 1 && others.every(([, neighbors]) => neighbors.join() === hub))
        yield citeReports(run, finding, `${hub} is the only neighbor of all ${others.length} other nodes.`)
    },
    /** A tree with too many children per node looks like a star only in a small cluster. */
    isRefutedBy: (run) =>
      [...getReportedNeighbors(run).values()].filter(({ length }) => length > 1).length > 1,
  },
  {
    slug: 'chain-overlay',
    title: 'tree_info reports a chain',
    cause: 'No node lists more than two neighbors, so the nodes form a line, the deepest possible tree.',
    fix: `Give each node at least two children. ${binaryTreeAdvice}`,
    reasons: ['diameter-too-large'],
    *evidence(run, finding) {
      const lists = [...getReportedNeighbors(run).values()]
      if (lists.length === run.nodes.length && lists.every(({ length }) => length <= 2))
        yield citeReports(run, finding, `None of the ${lists.length} nodes listed more than two neighbors.`)
    },
  },
  {
    slug: 'one-way-forwarding',
    title: 'Values cross each link in only one direction',
    cause:
      'Nodes may forward values only to their children, or only to their parent. ' +
      'A value can start at any node, so it must travel both up and down the tree.',
    fix: 'Check that a value goes to the parent as well as the children, and that only its sender is skipped.',
    reasons: ['missing-copy'],
    *evidence(run, finding) {
      const write = run.requests('broadcast').find(({ request }) => request.message === finding?.value)
      if (write === undefined || finding?.value === undefined || usesBothDirections(run)) return
      for (const {
        forward: sent,
        values: [value],
      } of getForwards(run)) {
        const { src, dest } = sent.event
        if (dest !== write.node || run.replicas.learned(finding.value).has(src)) continue
        const missingValue = format.value(finding.value)
        const text =
          `${src} sent ${format.value(value)} to ${dest}, but ${dest} never sent ${missingValue} to ${src}. ` +
          'No link carried values in both directions.'
        yield cite([sent, write.sent], text)
      }
    },
    isRefutedBy: usesBothDirections,
  },
  { ...echoesToSender, reasons: ['duplicate-copy'] },
  { ...noDedup, reasons: ['duplicate-copy'] },
]

/** Cites the `tree_info` replies that the failure shows. */
function citeReports(run: Run, finding: Violation | undefined, text: string) {
  const reports = run.exchanges('tree_info')
  const shown = finding?.steps.map((step) => reports.find(({ node }) => node === step.node)?.replyEvent)
  return cite(shown ?? [], text)
}

/** A node lists an edge that the topology lacks, or has no neighbors although the topology is connected. */
function departsFromTopology(run: Run): boolean {
  const { nodes, topology = {} } = run.plan
  const isConnected = nodes.length > 1 && distancesFrom(topology, nodes[0] as string).size === nodes.length
  return [...getReportedNeighbors(run)].some(([node, others]) =>
    others.length === 0 ? isConnected : others.some((other) => !topology[node]?.includes(other)),
  )
}

function usesBothDirections(run: Run): boolean {
  const sends = getForwards(run).map(({ forward }) => forward.event)
  const links = new Set(sends.map(({ src, dest }) => `${src}>${dest}`))
  return sends.some(({ src, dest }) => links.has(`${dest}>${src}`))
}
