import { allTasks, loadTrack, type Track } from '../../../course/track/load.ts'
import { findProgramFile } from '../../../course/workspace/current-program.ts'
import {
  buildTrackEntries,
  findLearner,
  type Learner,
  noWorkspaceMessage,
} from '../../../course/workspace/learner.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import { renderTrack } from '../../../render/print/track-text.ts'
import type { ListInvocation } from './command.ts'

export async function run({ options, context }: ListInvocation): Promise<number> {
  const track = loadTrack()
  const learner = findLearner(context)
  if (options.challenges) await printChallenges(track, learner, { options, context })
  else if (options.json) context.printJson(toJson(track, learner))
  else {
    context.print(...renderTrack(track, buildTrackEntries(allTasks(track), learner), context.style))
    if (learner === undefined) context.notify(noWorkspaceMessage)
  }
  return 0
}

async function printChallenges(
  track: Track,
  learner: Learner | undefined,
  { options, context }: Omit<ListInvocation, 'args'>,
) {
  const [{ listChallenges }, { addStatuses, listChallengeRows, summarizeChallenges }] = await Promise.all([
    import('../../../playground/challenges/list.ts'),
    import('../../../render/print/challenge-list.ts'),
  ])
  const entries = addStatuses(await listChallenges(track), buildTrackEntries(allTasks(track), learner))
  if (options.json)
    return context.printJson(
      entries.map(({ task, spec: { slug, title }, group, status }) => ({
        task: task.number,
        slug,
        title,
        group,
        status,
      })),
    )
  const { style } = context
  context.print(
    ...listChallengeRows(entries, style).map(({ text }) => text),
    '',
    `${summarizeChallenges(entries)}.`,
    ...renderSuggestedCommand('Play one:', 'npx workbench play 4.2 --challenge zombie', style),
  )
}

/** `file` is null outside of a workspace. `setback` is null unless the latest attempt, or an unfinished task's last save, failed or was inconclusive. */
function toJson(track: Track, learner: Learner | undefined) {
  return buildTrackEntries(track.tasks, learner).map(
    ({ task, status, setback, isPartial = false, stars, challenges = [] }) => ({
      task: task.number,
      slug: task.slug,
      title: task.title,
      subtrack: task.subtrack.slug,
      level: task.level,
      status,
      setback: setback ?? null,
      partlyChecked: isPartial,
      stars,
      solvedChallenges: challenges,
      file: learner === undefined ? null : findProgramFile(learner.workspace, task),
    }),
  )
}
