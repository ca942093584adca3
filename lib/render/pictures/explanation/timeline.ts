import type { CallIndex } from '../../../analysis/explain/calls.ts'
import { describeEntry, type TimelineEntry } from '../../../analysis/explain/timeline.ts'
import type { Run } from '../../../rules/checks/run.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { placeLifelines, renderEvent, renderLifelineHeader } from './sequence.ts'

/** Some of a run's events as a sequence diagram or, in a large cluster, as a list. `blocks` has each entry's rows. */
export function renderTimeline(
  entries: TimelineEntry[],
  run: Run,
  style: RenderOptions,
  { selected = -1, calls }: { selected?: number; calls?: CallIndex | undefined } = {},
) {
  const lifelines = placeLifelines(run.nodes, style)
  return {
    header: renderLifelineHeader(lifelines, style),
    blocks: entries.map((entry, index) =>
      renderEvent(describeEntry(entry, run, calls), lifelines, index === selected, style),
    ),
  }
}
