import { sanitize } from '../../../render/format/text.ts'
import { pageFile } from '../report-folder.ts'

/** `bdi` keeps a right-to-left name from reordering the text around it. */
export function LearnerLink({ learner, task }: { learner: string; task?: string }) {
  return (
    <a href={getLearnerUrl(learner, task)}>
      <bdi>{sanitize(learner)}</bdi>
    </a>
  )
}

export function getLearnerUrl(learner: string, task?: string): string {
  return task === undefined ? pageFile(learner) : `${pageFile(learner)}#${task}`
}
