import path from 'node:path'
import { formatMs, formatTarget, print } from './measure.ts'
import { meter } from './meter.ts'

const questions = [
  '--rounds 8',
  '--fanout 3 --rounds 10 --interval 200',
  '--interval 200 --deadline 1000 --loss 0.05',
  '--interval 200 --deadline 1000 --loss 0.05 --fanout 4',
  '--preset memberlist --deadline 2000 --max-sends 8',
  '--preset memberlist',
  '--preset memberlist --loss 0.1',
  '--preset memberlist --rounds 10',
  '--preset memberlist --solve rounds',
  '--max-sends 16 --rounds inf',
  '--max-sends 16 --rounds 10',
]

/** Prints the CPU time of each kind of answer for 1,000 nodes, including startup. */
export async function benchFanout(root: string): Promise<void> {
  for (const question of questions) {
    const args = `fanout --nodes 1000 --target 0.99 ${question}`.split(' ')
    const { cpuMs, status } = await meter(process.execPath, [path.join(root, 'dist/workbench.js'), ...args])
    print(question, formatMs(cpuMs), formatTarget(status === 0 && cpuMs <= 1500, '1.5 s'))
  }
}
