import path from 'node:path'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import main from '../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import { benchClass } from './class.ts'
import { benchCommands } from './commands.ts'
import { benchDeliveries } from './deliveries.ts'
import { benchGoNode } from './go-node.ts'
import { benchLargeNetworks } from './large-network.ts'
import { benchLiveRun } from './live-run.ts'
import { benchMistakes } from './mistakes.ts'
import { benchPlayground } from './playground.ts'
import { benchRecording } from './recording.ts'
import { benchMemory, benchScreens } from './screens.ts'
import { benchVerdict } from './verdict.ts'

const root = findPackageRoot()
const solution = path.join(root, 'solutions/1-naive-broadcast/1-basic-broadcast/solution.ts')
const benchmarks: { [name: string]: () => Promise<void> } = {
  deliveries: () => benchDeliveries(solution, main),
  verdict: () => benchVerdict(root, solution),
  commands: () => benchCommands(root),
  outside: () => benchGoNode(root),
  class: () => benchClass(root, solution),
  networks: () => benchLargeNetworks(root, solution),
  screens: () => benchScreens(root),
  playground: () => benchPlayground(root),
  mistakes: () => benchMistakes(root),
  recording: () => benchRecording(root),
  live: () => benchLiveRun(root),
  memory: () => benchMemory(root),
}

const selected = process.argv.slice(2)
const unknown = selected.find((name) => benchmarks[name] === undefined)
if (unknown !== undefined)
  throw new Error(`Unknown benchmark "${unknown}". Choose from: ${Object.keys(benchmarks).join(', ')}.`)
for (const [name, bench] of Object.entries(benchmarks))
  if (selected.length === 0 || selected.includes(name)) await bench()
