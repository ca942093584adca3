import { UserError } from '../../../../common/user-error.ts'
import type { TaskPoints } from '../../gradebook/gradebook.ts'
import type { TaskScore } from '../../gradebook/task-scores.ts'
import {
  type Classroom50Identity,
  renderClassroom50Result,
  renderReleaseBody,
} from '../../text/classroom50.ts'
import { renderGradescopeResults } from '../../text/gradescope.ts'

type ResultFile = { name: string; render(scores: TaskScore[]): string }

/** The files that a platform reads. Throws a UserError if the points or the environment don't suit the platform. */
export function listResultFiles(
  platform: 'gradescope' | 'classroom50',
  points: TaskPoints,
  env: NodeJS.ProcessEnv,
): ResultFile[] {
  switch (platform) {
    case 'gradescope':
      return [{ name: 'results.json', render: renderGradescopeResults }]
    case 'classroom50': {
      if (![...points.values()].every(Number.isInteger))
        throw new UserError('no-points', 'Classroom 50 accepts only whole points. Use integers in --points.')
      const identity = readIdentity(env)
      return [
        { name: 'result.json', render: (scores) => renderClassroom50Result(scores, identity, new Date()) },
        { name: 'release-body.md', render: renderReleaseBody },
      ]
    }
  }
}

function readIdentity(env: NodeJS.ProcessEnv): Classroom50Identity {
  const requireVariable = (name: string) => {
    const value = env[name]
    if (value) return value
    throw new UserError(
      'no-classroom-variable',
      `${name} isn't set. Classroom 50's runner sets it, so run this command from the assignment's autograder.py.`,
    )
  }
  return {
    classroom: requireVariable('CLASSROOM'),
    assignment: requireVariable('ASSIGNMENT'),
    assignment_type: requireVariable('ASSIGNMENT_TYPE'),
    owner: requireVariable('OWNER'),
    submission: requireVariable('SUBMISSION_TAG'),
    commit: requireVariable('COMMIT_URL'),
    release: requireVariable('RELEASE_URL'),
    review: env.REVIEW_URL || requireVariable('COMMIT_URL'),
  }
}
