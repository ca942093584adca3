import { cite, type Mistake } from '#checks'
import { formatRead } from '../checks/reads.ts'
import { findFailingRead } from './failure.ts'

export const modeIgnored: Mistake = {
  slug: 'mode-ignored',
  title: 'Siblings are kept in lww mode',
  cause: 'The node acknowledges set_mode but its writes or merges still keep several versions in lww mode.',
  fix: 'Store the mode. In lww mode, stamp each write with node.now() and node.id, and overwrite the stored version. When merging, keep the later version, or the one with the higher node ID on a tie.',
  *evidence(run, finding) {
    const read = findFailingRead(run, finding, 'siblings-in-lww-mode')
    if (read !== undefined) yield cite([read.operation], `${read.node} was in lww mode. ${formatRead(read)}`)
  },
}
