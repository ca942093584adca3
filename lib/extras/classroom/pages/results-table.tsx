import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { pluralize, sanitize } from '../../../render/format/text.ts'
import type { ClassOverview, Standing } from '../gradebook/overview.ts'
import { classifyStanding, countStandings, countStars, type StandingCategory } from '../gradebook/totals.ts'
import { listResultsPages } from '../report-folder.ts'
import { getStandingBadge } from '../text/class-wording.ts'
import { getLearnerUrl, LearnerLink } from './learner-link.tsx'

type Results = Pick<ClassOverview, 'tasks' | 'learners'>

/** With more tasks than this, their names only fit if they're rotated. */
const maxUprightTasks = 5

/** Sorting by a task puts the learners who need help first. Stars add to the rank of a pass. */
const ranks: Record<StandingCategory, number> = { failed: 0, ungraded: 1, missing: 2, passed: 3 }

/** Every cell has a numeric `data-rank` for `sortScript`, so the browser needs no collation rules. */
export function ResultsTable({ tasks, learners }: Results) {
  const pages = listResultsPages(learners)
  const rows = pages.length === 0 ? learners : []
  return (
    <section id="results" className="card">
      <h2 id="results-heading">Results by learner</h2>
      {pages.length > 0 && <PageLinks pages={pages} />}
      {rows.length > 0 && (
        <p className="muted small">
          {`${listSymbols(learners).join(', ')}. `}
          <span className="screen-only">Each symbol opens its report.</span>
        </p>
      )}
      <div className="scroll">
        <table
          aria-labelledby="results-heading"
          className={tasks.length > maxUprightTasks ? 'rotated' : undefined}
        >
          <thead>
            <tr>
              <th scope="col" aria-sort="ascending">
                <span className="label">Learner</span>
              </th>
              {['Passed', 'Stars'].map((label) => (
                <th key={label} scope="col">
                  <span className="label">{label}</span>
                </th>
              ))}
              {tasks.map(({ task, title }) => (
                <th key={task} scope="col">
                  <span className="label">
                    <span>
                      <strong>{task}</strong> <span className="title">{title}</span>
                    </span>
                  </span>
                </th>
              ))}
            </tr>
          </thead>
          <TaskTotals tasks={tasks} learners={learners} />
          <tbody id="learners">
            {rows.map(({ learner, standings }, index) => (
              <LearnerRow key={learner} learner={learner} standings={standings} rank={index} />
            ))}
          </tbody>
        </table>
      </div>
    </section>
  )
}

function PageLinks({ pages }: { pages: { file: string; learners: Results['learners'] }[] }) {
  return (
    <nav aria-label="Pages of results">
      {pages.map(({ file, learners }) => (
        <a key={file} href={file}>
          <bdi>{sanitize(learners[0]?.learner ?? '')}</bdi> to{' '}
          <bdi>{sanitize(learners.at(-1)?.learner ?? '')}</bdi>
        </a>
      ))}
    </nav>
  )
}

function TaskTotals({ tasks, learners }: Results) {
  const standings = learners.flatMap((learner) => learner.standings)
  const overall = countStandings(standings)
  const byTask = tasks.map(({ task }) => ({
    task,
    totals: countStandings(standings.filter((standing) => standing.task === task)),
  }))
  const rows = [
    ['passed', 'Total passed'],
    ['failed', 'Total failed'],
  ] as const
  return (
    <tbody id="totals">
      {rows.map(([category, label]) => (
        <tr key={category}>
          <th scope="row">{label}</th>
          <td>{category === 'passed' && overall.passed}</td>
          <td>{category === 'passed' && overall.stars}</td>
          {byTask.map(({ task, totals }) => (
            <td key={task}>{totals[category]}</td>
          ))}
        </tr>
      ))}
    </tbody>
  )
}

function LearnerRow({ learner, standings, rank }: Results['learners'][number] & { rank: number }) {
  const { passed, stars } = countStandings(standings)
  return (
    <tr>
      <th scope="row" data-rank={rank} title={sanitize(learner)}>
        <LearnerLink learner={learner} />
      </th>
      <td data-rank={passed} className="total">
        {passed}/{standings.length}
      </td>
      <td data-rank={stars} className="total">
        {stars}
      </td>
      {standings.map((standing) => (
        <ResultCell key={standing.task} learner={learner} standing={standing} />
      ))}
    </tr>
  )
}

function ResultCell({ learner, standing }: { learner: string; standing: Standing }) {
  const category = classifyStanding(standing)
  const stars = countStars(standing)
  const { glyph, label } = getStandingBadge(standing, unicodeSymbols)
  const description = `${standing.task}: ${label}${stars > 0 ? `, ${pluralize(stars, 'star')}` : ''}`
  return (
    <td data-rank={ranks[category] + stars} className={category}>
      <a href={getLearnerUrl(learner, standing.task)} title={description} aria-label={description}>
        {glyph}
      </a>
    </td>
  )
}

function listSymbols(learners: Results['learners']): string[] {
  const standings = learners.flatMap((learner) => learner.standings)
  const { passed, failed, missing, ungraded } = countStandings(standings)
  const hasStars = standings.some((standing) => standing.kind === 'graded' && standing.report.stars > 0)
  return [
    passed > 0 && '✓ passed',
    hasStars && '★ star',
    failed > 0 && '✗ failed',
    missing > 0 && '– not submitted',
    ungraded > 0 && '? not graded',
  ].filter((text) => text !== false)
}
