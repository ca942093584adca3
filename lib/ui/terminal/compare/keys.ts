import { excludeOptionalTasks } from '../../text/track-text.ts'
import { bind, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, scrolling } from '../keys/shared-bindings.ts'
import { getDebrief } from '../run/state.ts'
import type { AppState } from '../state.ts'

/** Whether the comparison comes with the ending: on the track, and after the pass that completes it. */
export function showsEnding({ task, run }: AppState): boolean {
  return task === undefined || getDebrief(run)?.completesTrack === true
}

export const compare = bind('compare', 'compare', "Compare the programs that you've built", {
  label: (state) => (showsEnding(state) ? 'what you built' : 'compare'),
  enabled: ({ task, run, track }) => {
    const debrief = getDebrief(run)
    if (task) return debrief?.isComparable || debrief?.completesTrack || 'Pass a broadcast task first.'
    const entries = excludeOptionalTasks(track.entries)
    return entries.every(({ status }) => status === 'passed') || `Pass all ${entries.length} tasks first.`
  },
})

export const compareKeys: Keymap = { bindings: [back, ...scrolling, ...appKeys] }
