import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { formatNumber } from '../../lib/common/format.ts'
import { formatTarget, print } from './measure.ts'
import { meter } from './meter.ts'

/** The default topology, a mesh, fits only up to 1,000 nodes. */
const clusters: { nodes: number; topology: 'mesh' | 'ring'; target?: { seconds: number; mb: number } }[] = [
  { nodes: 100, topology: 'mesh' },
  { nodes: 1000, topology: 'mesh', target: { seconds: 3, mb: 300 } },
  { nodes: 1000, topology: 'ring', target: { seconds: 3, mb: 300 } },
  { nodes: 3000, topology: 'ring' },
  { nodes: 10_000, topology: 'ring', target: { seconds: 25, mb: 600 } },
]

/** Push rumor mongering with feedback and k = 3. Like most learners' programs, it keeps a timer on every node. */
const program = `export default function (node) {
  let hasRumor = false
  let unneeded = 0
  const learn = () => {
    const wasNeeded = !hasRumor
    hasRumor = true
    return { type: 'rumor_ok', wasNeeded }
  }
  node.on('rumor', learn)
  node.every(100, async () => {
    if (!hasRumor || unneeded >= 3) return
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    const { wasNeeded } = await node.rpc(peer, { type: 'rumor' })
    unneeded = wasNeeded ? 0 : unneeded + 1
  })
}`

/** Prints the CPU time and peak memory of a script that spreads one rumor for 4 s through the testing API. */
export async function benchNodes(root: string): Promise<void> {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'bench-'))
  const file = path.join(folder.path, 'rumor.js')
  writeFileSync(file, program)
  for (const { nodes, topology, target } of clusters) {
    const script = buildScript(root, { file, nodes, topology, latencyMs: 5 })
    const result = await meter(process.execPath, ['--input-type=module', '--eval', script])
    const name = `${formatNumber(nodes)} nodes, ${topology}`
    if (result.status !== 0 || Number(result.stdout) < 0.9 * nodes)
      throw new Error(`The rumor didn't spread on ${name}.`)
    const [seconds, mb] = [result.cpuMs / 1000, result.peakBytes / 2 ** 20]
    const cpuVerdict = target && formatTarget(seconds <= target.seconds, `${target.seconds} s`)
    const memoryVerdict = target && formatTarget(mb <= target.mb, `${target.mb} MB`)
    print(`${name}: CPU`, `${seconds.toFixed(1)} s`, cpuVerdict)
    print(`${name}: peak RSS`, `${mb.toFixed(0)} MB`, memoryVerdict)
  }
}

/** The script prints how many nodes got the rumor. */
function buildScript(root: string, options: object): string {
  return `import { createCluster } from ${JSON.stringify(pathToFileURL(path.join(root, 'dist/testing.js')))}
const cluster = await createCluster(${JSON.stringify(options)})
await cluster.send('n1', { type: 'rumor' })
await cluster.advance(4000)
const rumors = cluster.trace.filter((event) => event.kind === 'send' && event.body.type === 'rumor')
process.stdout.write(String(new Set(rumors.map(({ dest }) => dest)).size))`
}
