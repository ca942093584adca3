import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { Run } from '../../../rules/checks/run.ts'

export const toRun = ({ network }: RunViewerState) => new Run(network.trace, network.index)
