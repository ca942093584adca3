import { harnessClientId } from '../../simulator/protocol/message.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { healthAt, presenceAt, valuesAt } from '../text/propagation/propagation.ts'
import { createViewer, type RunViewerState, selectValue } from './state.ts'

export type ClusterStatus = {
  /** `nodes` are the running nodes that lack something another one has. */
  agreement: { kind: 'agree' } | { kind: 'differ'; nodes: string[] } | { kind: 'unobserved' }
  messagesPerOperation: number | undefined
}

/** A viewer for a run that is still in progress. */
export function createLiveViewer(trace: Trace, at: number): RunViewerState {
  const viewer = createViewer(trace, undefined)
  const newest = viewer.chart ? undefined : valuesAt(viewer.network.propagation, at).at(-1)
  return { ...selectValue({ ...viewer, showsAllMessages: true }, newest), at }
}

export function updateLiveViewer(viewer: RunViewerState, trace: Trace, at: number): RunViewerState {
  const { node, isPlaying, speed } = viewer
  return { ...createLiveViewer(trace, at), node, isPlaying, speed }
}

export function getClusterStatus({ network, at }: RunViewerState): ClusterStatus {
  const { propagation, index, trace } = network
  const running = propagation.nodes.filter((node) => healthAt(propagation, node, at) !== 'down')
  const held = propagation.values.filter((value) => running.some((node) => presenceAt(value, node, at)))
  const nodes = running.filter((node) => held.some((value) => !presenceAt(value, node, at)))
  const operations = index.operations.filter((op) => op.client !== harnessClientId && op.invokedAt <= at)
  const messages = index.serverMessages.filter(({ event }) => event.at <= at)
  return {
    agreement: !trace.plan.observe
      ? { kind: 'unobserved' }
      : nodes.length === 0
        ? { kind: 'agree' }
        : { kind: 'differ', nodes },
    messagesPerOperation: operations.length === 0 ? undefined : messages.length / operations.length,
  }
}
