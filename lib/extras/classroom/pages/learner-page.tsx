import { renderToStaticMarkup } from 'react-dom/server'
import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { renderReportPage } from '../../web/report-page.ts'
import { type TypedGrade, toStanding } from '../gradebook/overview.ts'
import { classifyStanding } from '../gradebook/totals.ts'
import type { ClassRecord } from '../records/records.ts'
import { formatGrade, getStandingBadge } from '../text/class-wording.ts'

export function renderLearnerPage(
  learner: string,
  records: ClassRecord[],
  typedGrades: TypedGrade[],
): string {
  const summary = renderToStaticMarkup(<Summary records={records} typedGrades={typedGrades} />)
  return renderReportPage(learner, [summary, ...records.map(renderRecord)])
}

/** Each task's result, with a link to its section. */
function Summary({ records, typedGrades }: { records: ClassRecord[]; typedGrades: TypedGrade[] }) {
  const passed = records.filter((record) => classifyStanding(toStanding(record)) === 'passed')
  return (
    <nav className="card report checks" aria-label="Summary">
      <h2>{`Passed ${passed.length} of ${records.length}`}</h2>
      <ul>
        {records.map((record) => {
          const standing = toStanding(record)
          const { glyph, label, tone } = getStandingBadge(standing, unicodeSymbols)
          const failedCheck = standing.kind === 'graded' && standing.report.failedCheck
          const typed = typedGrades.find(({ task }) => task === record.task)
          return (
            <li key={record.task}>
              <span className={`badge ${tone === 'quiet' ? 'muted' : tone}`}>{`${glyph} ${label}`}</span>
              <div>
                <a href={`#${record.task}`}>{`${record.task} ${record.title}`}</a>
                {failedCheck && <p className="aside">{`Failed check: ${failedCheck}`}</p>}
                {typed && (
                  <p>{`Your teacher set your grade for task ${typed.task} by hand: ${formatGrade(typed.value)}.`}</p>
                )}
              </div>
            </li>
          )
        })}
      </ul>
    </nav>
  )
}

function renderRecord({ task, title, outcome }: ClassRecord): string {
  if (outcome.kind === 'graded') return outcome.section
  return renderToStaticMarkup(
    <section id={task} className="stack report">
      <h2 className="task">{`${task} ${title}`}</h2>
      <p className="card muted">{outcome.why}</p>
    </section>,
  )
}
