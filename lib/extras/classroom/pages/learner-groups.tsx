import { Fragment } from 'react'
import { pluralize } from '../../../render/format/text.ts'
import { Prose } from '../../web/player/panel.tsx'
import type { ClassOverview } from '../gradebook/overview.ts'
import { LearnerLink } from './learner-link.tsx'

/** The learners who share a mistake or a failed check in one task. */
type LearnerGroup = { task: string; title: string; fix?: string; learners: string[] }
type ListProps = { groups: LearnerGroup[]; tasks: ClassOverview['tasks'] }

const maxGroupsShown = 5
const maxNamesShown = 5
const maxNamesListed = 200

/** `groups` are sorted from the largest down. The smaller ones start collapsed. */
export function LearnerGroups({
  id,
  heading,
  note,
  groups,
  tasks,
}: ListProps & { id: string; heading: string; note?: string }) {
  if (groups.length === 0) return null
  const others = groups.slice(maxGroupsShown)
  return (
    <section id={id} className="card">
      <h2>{heading}</h2>
      {note && <p className="muted small">{note}</p>}
      <GroupList groups={groups.slice(0, maxGroupsShown)} tasks={tasks} />
      {others.length > 0 && (
        <details className="more-groups">
          <summary>{others.length} more</summary>
          <GroupList groups={others} tasks={tasks} />
        </details>
      )}
    </section>
  )
}

function GroupList({ groups, tasks }: ListProps) {
  return (
    <ol className="groups">
      {groups.map(({ task, title, fix, learners }) => (
        <li key={`${task} ${title}`}>
          <p className="count">
            <strong>{learners.length}</strong> {learners.length === 1 ? 'learner' : 'learners'}
          </p>
          <div>
            <h3>{title}</h3>
            <p className="muted small">
              {task} {tasks.find((other) => other.task === task)?.title}
            </p>
            {fix && (
              <p className="fix">
                <strong>Fix:</strong> <Prose text={fix} />
              </p>
            )}
            <div className="names small">
              <Names learners={learners.slice(0, maxNamesShown)} task={task} />{' '}
              {learners.length > maxNamesShown && (
                <details>
                  <summary>and {pluralize(learners.length - maxNamesShown, 'other')}</summary>
                  <Names learners={learners.slice(maxNamesShown, maxNamesListed)} task={task} />
                  {learners.length > maxNamesListed && '. See grades.csv for the rest.'}
                </details>
              )}
            </div>
          </div>
        </li>
      ))}
    </ol>
  )
}

function Names({ learners, task }: Pick<LearnerGroup, 'learners' | 'task'>) {
  return learners.map((learner, index) => (
    <Fragment key={learner}>
      {index > 0 && ', '}
      <LearnerLink learner={learner} task={task} />
    </Fragment>
  ))
}
