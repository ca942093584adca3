import { leavesUnanswered } from '../../../../lib/check/mistakes/leaves-unanswered.ts'
import type { Mistake } from '../../../../lib/grade/grader.ts'
import { broadcastAnswers as answers } from '../../../../lib/scenario/broadcast.ts'

export const replyMissing: Mistake = {
  slug: 'reply-missing',
  title: 'A request goes unanswered',
  cause: 'A handler gives no answer, or never gets that far, so the client waits until it gives up.',
  fix: "Answer every request (with node.on, by returning the answer): { type: 'broadcast_ok' } from broadcast, { type: 'topology_ok' } from topology, the list from read.",
  evidence: (run) => leavesUnanswered(run, Object.keys(answers)),
}
