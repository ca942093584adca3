/** A program that fails a check in one run of a scenario: the stub, or the solution with one piece of text replaced. */
export type Witness = [task: string, check: string, scenario: string, program: 'stub' | Edit]
type Edit = [from: string, to: string]

const delayAdds: Edit = [
  "return { type: 'add_ok' }",
  "return new Promise((resolve) => node.after(200, () => resolve({ type: 'add_ok' })))",
]

/** One for each required check that none of its task's mistakes fails. */
export const witnesses: Witness[] = [
  ['1.2', 'protocol', 'tree-20', 'stub'],
  ['1.2', 'neighbors-only', 'tree-20', ['node.send(neighbor,', 'node.send(node.peers[0],']],
  ['1.3', 'protocol', 'pair', 'stub'],
  ['1.4', 'protocol', 'single-value', 'stub'],
  ['1.4', 'neighbors-only', 'line-of-5', ['topology[node.id]', 'node.peers']],
  ['1.4', 'forwards', 'line-bursts', ['maxBatch = 10', 'maxBatch = 1']],
  ['2.1', 'protocol', 'pair', 'stub'],
  ['2.1', 'only-gossip', 'pair', ["type: 'gossip'", "type: 'broadcast'"]],
  ['2.2', 'protocol', 'examples', 'stub'],
  [
    '2.2',
    'independent-trials',
    'simulations',
    ['runTrial(nodes, fanout, rounds)', 'trial % 2 ? rounds : undefined'],
  ],
  ['2.3', 'protocol', 'lossy-2', 'stub'],
  ['2.3', 'idle-traffic', 'isolated', ['pickPeers(fanout)', 'node.peers']],
  ['2.3', 'random-peers', 'lossy-25', ['node.random()', '0']],
  ['2.4', 'protocol', 'small-set', 'stub'],
  ['2.4', 'interval', 'small-set', ['every(exchangeIntervalMs', 'every(1000']],
  ['2.4', 'push-pull', 'partition', ['missing.length > 0', 'false']],
  ['2.5', 'protocol', 'mesh-5', ["'broadcast_ok'", "'ok'"]],
  ['2.5', 'stats', 'mesh-5', ['received++', '']],
  ['2.5', 'configure', 'configured', ['body.gossip_interval_ms', '1000']],
  ['3.1', 'protocol', 'pair', 'stub'],
  ['3.2', 'protocol', 'fault-free', 'stub'],
  ['3.2', 'spanning-tree', 'fault-free', ['neighbors: treeNeighbors', 'neighbors: []']],
  ['3.3', 'protocol', 'line-3', 'stub'],
  ['3.3', 'relays', 'fault-free-25', ['of treeNeighbors', 'of node.peers.includes(src) ? [] : node.peers']],
  ['3.3', 'cost', 'shuffled-10', ['of treeNeighbors', 'of node.peers']],
  ['3.4', 'protocol', 'one-way-block', 'stub'],
  ['3.4', 'available', 'one-way-block', ['seen.add(message)', 'if (blocked.size > 0) return']],
  ['3.4', 'blocks-outbound', 'one-way-block', ['!blocked.has(peer)', 'true']],
  ['4.1', 'available', 'partition', delayAdds],
  ['4.2', 'available', 'partition', delayAdds],
  ['4.3', 'clock', 'script', ['node.now() / 1000', '0']],
  ['4.5', 'protocol', 'tied-writes', 'stub'],
  ['4.5', 'no-reverts', 'replicas-5', ['!wins(entry, store.get(key))', 'store.get(key)?.node === node.id']],
  ['4.5', 'convergence', 'tied-writes', ['pickPeers(fanout)', '[]']],
]
