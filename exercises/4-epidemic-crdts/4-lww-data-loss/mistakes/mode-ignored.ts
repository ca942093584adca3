import type { Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'
import { isLwwMode } from '../checks/writes.ts'

export const modeIgnored: Mistake = {
  slug: 'mode-ignored',
  title: 'set_mode has no effect',
  cause: 'The node acknowledges set_mode but still keeps siblings in lww mode.',
  fix: 'Remember the mode, and stamp each write with node.now() and node.id. In lww mode, a write replaces the stored version. A merge keeps the later timestamp, and the higher node ID breaks ties.',
  evidence(run) {
    if (!isLwwMode(run)) return undefined
    const read = getReads(run).find(({ versions = [] }) => versions.length > 1)
    return read && `All nodes were set to lww mode. ${formatRead(read)}`
  },
}
