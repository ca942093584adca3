import { renderToString } from 'react-dom/server'
import { formatList, pluralize } from '../../grading/checks/format.ts'
import type { ClusterStatus } from '../models/viewer/live-viewer.ts'
import { EmbeddedPlayer, sanitizeData } from './embed.tsx'
import { Prose } from './player/panel.tsx'
import type { RunData } from './player/run-data.ts'

type PlaygroundOutcome = {
  agreement: ClusterStatus['agreement']
  problem: string | undefined
  lostWrites: string[]
}

export function renderPlaygroundSection({
  run,
  stats,
  ...outcome
}: PlaygroundOutcome & { run: RunData; stats: string[] }): string {
  const { tone, heading } = describeOutcome(outcome)
  return renderToString(
    <section className="stack report">
      <div className="card verdict" style={{ borderTopColor: `var(--${tone})` }}>
        <h2 className={tone}>{heading}</h2>
        {outcome.problem && (
          <p className="lead">
            <Prose text={sanitizeData(outcome.problem)} />
          </p>
        )}
        {sanitizeData(outcome.lostWrites).map((text) => (
          <p key={text} className="lead">
            {text}
          </p>
        ))}
        <p className="aside">{['Playground run', ...stats].join(' · ')}</p>
      </div>
      <EmbeddedPlayer run={run} />
    </section>,
  )
}

function describeOutcome({ agreement, problem, lostWrites }: PlaygroundOutcome): {
  tone: string
  heading: string
} {
  if (problem) return { tone: 'bad', heading: '✗ The run stopped early.' }
  if (agreement.kind === 'unobserved') return { tone: 'accent', heading: 'The run finished.' }
  if (agreement.kind === 'agree' && lostWrites.length > 0)
    return {
      tone: 'warn',
      heading: `! The replicas agree, but they lost ${pluralize(lostWrites.length, 'write')}.`,
    }
  if (agreement.kind === 'agree') return { tone: 'good', heading: '✓ The running replicas agree at the end.' }
  const { nodes } = agreement
  const subject = nodes.length > 4 ? pluralize(nodes.length, 'node') : formatList(nodes)
  return {
    tone: 'warn',
    heading: `≠ The replicas differ at the end: ${subject} ${nodes.length === 1 ? 'is' : 'are'} behind.`,
  }
}
