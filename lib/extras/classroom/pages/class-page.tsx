import { renderToStaticMarkup } from 'react-dom/server'
import { capitalize } from '../../../common/format.ts'
import { pluralize } from '../../../render/format/text.ts'
import { renderPage } from '../../web/page.ts'
import type { ClassOverview } from '../gradebook/overview.ts'
import { countStandings } from '../gradebook/totals.ts'
import { formatShard } from '../records/shard.ts'
import {
  copyDetectionNote,
  describeMatch,
  describeTypedGrade,
  isolationText,
  matchesNote,
  matchesTitle,
  mistakesTitle,
  stuckTitle,
  typedGradesTitle,
} from '../text/class-wording.ts'
import { LearnerGroups } from './learner-groups.tsx'
import { LearnerLink } from './learner-link.tsx'
import { ResultsTable } from './results-table.tsx'
import { classStyles } from './styles.ts'

/** The teacher's overview, with links to each learner's page. Only sorting needs JavaScript. */
export function renderClassPage(overview: ClassOverview): string {
  const html = renderToStaticMarkup(<ClassPage {...overview} />)
  const title = overview.shard ? `Results of shard ${formatShard(overview.shard)}` : 'Class results'
  return renderPage(title, [html], { styles: classStyles, script: sortScript })
}

/** One page of a large class's results table. */
export function renderResultsPage(
  tasks: ClassOverview['tasks'],
  learners: ClassOverview['learners'],
): string {
  const html = renderToStaticMarkup(
    <>
      <nav aria-label="Overview">
        <a href="index.html#results">Back to the whole class</a>
      </nav>
      <p className="muted">
        Totals and sorting cover only the {pluralize(learners.length, 'learner')} on this page.
      </p>
      <ResultsTable tasks={tasks} learners={learners} />
    </>,
  )
  return renderPage('Class results', [html], { styles: classStyles, script: sortScript })
}

function ClassPage({
  tasks,
  learners,
  mistakes,
  stuck,
  matches,
  skipped,
  isolation,
  typedGrades,
}: ClassOverview) {
  const { passed, failed, missing, ungraded } = countStandings(learners.flatMap(({ standings }) => standings))
  return (
    <>
      <p className="summary">
        <span>
          {pluralize(learners.length, 'learner')}, {pluralize(tasks.length, 'task')}
        </span>
        <Count count={passed} label="passed" tone="good" />
        <Count count={failed} label="failed" tone="bad" />
        <Count count={missing} label="not submitted" tone="muted" />
        <Count count={ungraded} label="not graded" tone="warn" />
      </p>
      <p className={isolation === 'bubblewrap' ? 'muted' : 'warn'}>{isolationText[isolation]}</p>
      <p className="muted">{copyDetectionNote}</p>
      <nav aria-label="Results and downloads">
        <a href="#results">Results by learner</a>
        <a href="gradebook.csv">gradebook.csv</a>
        <a href="grades.csv">grades.csv</a>
        <a href="attempts.csv">attempts.csv</a>
        {skipped.length > 0 && <a href="skipped.csv">{pluralize(skipped.length, 'skipped file')}</a>}
      </nav>
      <div className="findings">
        <TypedGrades typedGrades={typedGrades} />
        <LearnerGroups id="mistakes" heading={mistakesTitle} groups={mistakes} tasks={tasks} />
        <LearnerGroups
          id="stuck"
          heading={stuckTitle}
          note="Grouped by the first check that failed."
          groups={stuck.map((group) => ({ ...group, title: `✗ ${capitalize(group.firstFailure)}` }))}
          tasks={tasks}
        />
        <LearnerGroups
          id="matches"
          heading={matchesTitle}
          note={matchesNote}
          groups={matches.map((group) => ({ ...group, title: describeMatch(group) }))}
          tasks={tasks}
        />
      </div>
      {/* Last, because a keyboard user would have to tab through every cell to get past it. */}
      <ResultsTable tasks={tasks} learners={learners} />
    </>
  )
}

function TypedGrades({ typedGrades }: Pick<ClassOverview, 'typedGrades'>) {
  if (typedGrades.length === 0) return null
  return (
    <section id="typed" className="card">
      <h2>{typedGradesTitle}</h2>
      <p className="muted small">
        These count in the gradebook. The results below are those of the programs.
      </p>
      <ul>
        {typedGrades.map((grade) => (
          <li key={`${grade.task} ${grade.learner}`}>
            <LearnerLink learner={grade.learner} task={grade.task} />, {grade.task}:{' '}
            {describeTypedGrade(grade)}
          </li>
        ))}
      </ul>
    </section>
  )
}

function Count({ count, label, tone }: { count: number; label: string; tone: string }) {
  return count > 0 && <span className={`badge ${tone}`}>{pluralize(count, label, label)}</span>
}

/**
 * Makes the results table sortable by each cell's `data-rank`. The script creates the buttons itself, so a page without
 * JavaScript has no dead controls. Every sort starts from the original order, which keeps ties sorted by name.
 */
const sortScript = `
const body = document.getElementById('learners')
const rows = [...(body?.rows ?? [])]
const headers = rows.length === 0 ? [] : [...document.querySelectorAll('#results thead th')]
for (const [column, header] of headers.entries()) {
  const button = document.createElement('button')
  button.append(...header.childNodes)
  header.append(button)
  button.addEventListener('click', () => {
    const direction = header.getAttribute('aria-sort') === 'ascending' ? -1 : 1
    for (const other of headers) other.removeAttribute('aria-sort')
    header.setAttribute('aria-sort', direction > 0 ? 'ascending' : 'descending')
    const getRank = (row) => Number(row.cells[column].dataset.rank)
    body.append(...[...rows].sort((a, b) => direction * (getRank(a) - getRank(b))))
  })
}
`
