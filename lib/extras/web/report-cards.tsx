import { formatList } from '../../common/format.ts'
import { localizeCommands } from '../../course/launcher.ts'
import { paintPlain } from '../../render/format/paint.ts'
import { unicodeSymbols } from '../../render/format/symbols.ts'
import { renderGrowth } from '../../render/pictures/growth.ts'
import { describeRun, formatRunName, getCheckBadge } from '../../render/wording/check-wording.ts'
import {
  formatCheckReplay,
  formatExerciseCommand,
  formatMistakeCommand,
  formatRealTimeCommand,
  formatReplayCommand,
  formatSummaryWithCommand,
  realTimeLabel,
} from '../../render/wording/commands.ts'
import { renderPlot } from '../../render/wording/debrief-table.ts'
import { formatDebriefTable, listMetrics } from '../../render/wording/metrics.ts'
import { describeSlip } from '../../render/wording/slip-wording.ts'
import { describeVerdict, formatPassStands, getVerdictBadge } from '../../render/wording/verdict-wording.ts'
import type { Explanation } from '../../report/explanation.ts'
import { formatStep } from '../../report/failure-details.ts'
import type { CheckResult, Report } from '../../report/report.ts'
import { describeFatalError, failedChecks, findLeadingCheck } from '../../report/report.ts'
import type { DebriefFindings } from '../../rules/grader/lesson.ts'
import { ExplanationView } from './explanation/explanation.tsx'
import { Comparison } from './explanation/sequence.tsx'
import { Panel, Prose, Scroller } from './player/panel.tsx'

type CardProps = { report: Report; fileArg?: string | undefined }

export function VerdictCard({
  report,
  explanation,
  fileArg,
}: CardProps & { explanation: Explanation | undefined }) {
  const { fatalError, frame, endedIn, stars, debrief, mistakes, originalExercise, overBudget, notes } = report
  const hasPassed = report.verdict === 'passed'
  const { glyph, tone } = getVerdictBadge(report.verdict, { passed: '✓', failed: '✗' })
  const check = findLeadingCheck(report)
  const headline = explanation?.headline ?? check?.message ?? (fatalError && describeFatalError(report))
  const [mistake] = mistakes
  const slip = report.slip && describeSlip(report.slip)
  const cause = explanation ? explanation.cause : mistake && { ...mistake, observed: mistake.evidence }
  const replay = check?.replay ?? endedIn?.replay
  const realTimeCommand = formatRealTimeCommand(report, fileArg)
  return (
    <div className={`card verdict ${hasPassed ? 'passed' : tone === 'bad' ? 'failed' : ''}`}>
      <h2 className={tone}>
        {`${glyph} ${describeVerdict({ ...report, durationMs: 0 })} `}
        {stars > 0 && <span className="badge warn">{'★'.repeat(stars)}</span>}
      </h2>
      {cause?.unusualData && <UnusualDataCause cause={cause} slug={mistake?.slug} />}
      {slip && <Remark label={slip.label} text={slip.text} />}
      {check && <h3>{explanation?.title ?? check.name}</h3>}
      {headline && (
        <p className="lead">
          <Text>{headline}</Text>
        </p>
      )}
      {explanation && <ExplanationView explanation={explanation} group={`event-${report.task}`} />}
      <div className="columns">
        {cause && !cause.unusualData && <LikelyCause cause={cause} slug={mistake?.slug} />}
        <div>
          {frame && !explanation && <Frame label="Code" text={frame} />}
          <GrowthTable growth={report.growth} />
          {check && <CheckContext check={check} />}
          {realTimeCommand && <Command label={realTimeLabel} command={realTimeCommand} />}
          {replay && <Command label="Replay it" command={formatReplayCommand(replay, fileArg)} />}
          {overBudget &&
            failedChecks(report)
              .slice(1)
              .map(({ id, name, message }) => <Remark key={id} label={name} text={message} />)}
          {notes?.map(({ id, message }) => (
            <Remark key={id} label="Note" text={message} />
          ))}
          {originalExercise && (
            <Command
              label={`Test it on ${originalExercise.name}, which has fewer rules`}
              command={formatExerciseCommand(originalExercise, fileArg ?? report.file)}
            />
          )}
          {debrief?.findings.kind === 'measured' && <Findings findings={debrief.findings} />}
        </div>
      </div>
    </div>
  )
}

function Findings({ findings }: { findings: DebriefFindings }) {
  const { head, rows, align } = formatDebriefTable(findings.table)
  const plot =
    findings.plot &&
    renderPlot(findings.table, findings.plot, { width: Infinity, paint: paintPlain, symbols: unicodeSymbols })
  return (
    <>
      <p className="lead">
        <Text>{formatSummaryWithCommand(findings)}</Text>
      </p>
      <Scroller label="Measurements">
        <table className="debrief">
          <thead>
            <tr>
              {head.map((heading, column) => (
                <th key={column} scope="col" className={align[column]}>
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(([name, ...cells], row) => (
              <tr key={row}>
                <th scope="row">
                  <div>{name}</div>
                </th>
                {cells.map((cell, column) => (
                  <td key={column} className={align[column + 1]}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
      {plot && <Frame label="Plot" text={plot.plotted.join('\n')} />}
      {plot && plot.omitted.length > 0 && (
        <p className="aside">{`The plot has no room for ${formatList(plot.omitted)}.`}</p>
      )}
      {findings.method && (
        <p className="muted">
          <Text>{findings.method}</Text>
        </p>
      )}
      {findings.whyPassStands && (
        <p>
          <Text>{formatPassStands(findings.whyPassStands)}</Text>
        </p>
      )}
      <Remark label="Still breaks" text={findings.limitation} />
    </>
  )
}

function Remark({ label, text }: { label: string; text: string }) {
  return (
    <p>
      <strong>{`${label}: `}</strong>
      <Text>{text}</Text>
    </p>
  )
}

type CauseProps = { cause: NonNullable<Explanation['cause']>; slug: string | undefined }

function UnusualDataCause({ cause: { fix, observed }, slug }: CauseProps) {
  return (
    <div className="cause">
      <h3>
        <Text>{observed}</Text>
      </h3>
      <Remark label="Usual fix" text={fix} />
      {slug && <Command label="More" command={formatMistakeCommand(slug)} />}
    </div>
  )
}

function LikelyCause({ cause: { title, fix, observed }, slug }: CauseProps) {
  return (
    <div className="cause">
      <h3>{`Likely cause: ${title}`}</h3>
      <Remark label="Fix" text={fix} />
      <p className="aside">
        <strong>Observed: </strong>
        <Text>{observed}</Text>
      </p>
      {slug && <Command label="More" command={formatMistakeCommand(slug)} />}
    </div>
  )
}

export function Checks({ report, isExplained, fileArg }: CardProps & { isExplained: boolean }) {
  const explained = isExplained ? findLeadingCheck(report) : undefined
  if (report.checks.length === 0) return null
  return (
    <Panel name="checks" title="Checks">
      <ul>
        {report.checks.map((check, index) => {
          const { glyph, label, tone } = getCheckBadge(check, unicodeSymbols)
          const isRepeated = check.status === 'skipped' && report.checks[index - 1]?.message === check.message
          return (
            <li key={check.id}>
              <span
                className={`badge ${{ star: 'warn', quiet: 'muted' }[tone as string] ?? tone}`}
              >{`${glyph} ${label.toLowerCase()}`}</span>
              <div>
                <strong>{check.name}</strong>
                <p className="aside">
                  <Text>{isRepeated || check === findLeadingCheck(report) ? '' : check.message}</Text>
                </p>
                {check.status === 'failed' && check !== explained && (
                  <details>
                    <summary>Details</summary>
                    <ol>
                      {check.steps?.map((step, number) => (
                        <li key={number}>
                          {formatStep(step)}
                          {step.comparison && <Comparison comparison={step.comparison} />}
                        </li>
                      ))}
                    </ol>
                    <CheckContext check={check} />
                    {check.replay && (
                      <Command label="Replay it" command={formatCheckReplay(check, fileArg)} />
                    )}
                  </details>
                )}
              </div>
            </li>
          )
        })}
      </ul>
    </Panel>
  )
}

export function Measurements({ report }: CardProps) {
  const { measured } = report
  const metrics = listMetrics(report)
  if (metrics.length === 0) return null
  return (
    <Panel name="metrics" title="Measured" caption={measured && formatRunName(measured)}>
      <dl>
        {metrics.map(({ name, text }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  )
}

function GrowthTable({ growth }: Pick<Report, 'growth'>) {
  return growth && <Frame label="Growth" text={renderGrowth(growth, { width: 80 }).join('\n')} />
}

/** Text whose columns line up, so it scrolls instead of wrapping. */
function Frame({ label, text }: { label: string; text: string }) {
  return (
    <Scroller label={label}>
      <pre className="frame">{text}</pre>
    </Scroller>
  )
}

function CheckContext({ check }: { check: CheckResult }) {
  return [check.rule && `Rule: ${check.rule}`, describeRun(check)].map(
    (text) =>
      text && (
        <p key={text} className="aside">
          <Text>{text}</Text>
        </p>
      ),
  )
}

function Command({ label, command }: { label: string; command: string }) {
  return (
    <p className="aside">
      {`${label}: `}
      <code className="command">{localizeCommands(command)}</code>
    </p>
  )
}

function Text({ children }: { children: string }) {
  return <Prose text={localizeCommands(children)} />
}
