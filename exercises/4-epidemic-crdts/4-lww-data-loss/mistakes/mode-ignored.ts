import type { Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'
import { isLwwMode } from '../checks/writes.ts'

export const modeIgnored: Mistake = {
  slug: 'mode-ignored',
  title: 'set_mode has no effect',
  cause: 'The node acknowledges set_mode but still keeps siblings in lww mode.',
  fix: 'Store the mode. In lww mode, stamp each write with node.now() and node.id, and overwrite the stored version. When merging, keep the later version, or the one with the higher node ID on a tie.',
  evidence(run) {
    if (!isLwwMode(run)) return undefined
    const read = getReads(run).find(({ versions = [] }) => versions.length > 1)
    return read && `All nodes were set to lww mode. ${formatRead(read)}`
  },
}
