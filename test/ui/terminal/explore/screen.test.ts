import { describe, expect, it } from 'vitest'
import type { RunEvaluation } from '../../../../lib/grading/grade/evaluate.ts'
import type { TuiServices } from '../../../../lib/ui/terminal/services.ts'
import { passedReport, violatedReport } from '../../text/report/reports.ts'
import { fakeServices } from '../fakes.ts'
import { renderApp } from '../render.tsx'

const size = { nodes: 2, values: 1, faults: 1 }
const finished = [{ ...size, faults: 0, schedules: 12, runs: 12, histories: 3 }]
const model = { network: { latencyMs: 10 }, maxMessagesPerLink: 2 }

async function startExploring(explore: TuiServices['explore']) {
  const app = await renderApp(
    fakeServices({ grade: async () => ({ ...passedReport, explorable: true }), explore }),
  )
  await app.press('enter', 'g', ':explore')
  return app
}

describe('explore screen', () => {
  it('ticks off sizes, and cancels the search on esc', async () => {
    const signals: AbortSignal[] = []
    const { text, press, session } = await startExploring((_task, onProgress, signal) => {
      onProgress({ finished, size, pending: [{ ...size, nodes: 3 }], runs: 40, histories: 5 })
      return new Promise(() => signals.push(signal))
    })
    expect(text()).toMatch(/✓ +2 +1 +0 +12.*40 so far.*queued/s)
    await press('esc')
    expect(signals[0]?.aborted).toBe(true)
    expect(session.state.screen).toBe('run')
  })

  it('claims a proof only for completed sizes', async () => {
    const { text } = await startExploring(async () => ({
      exploration: { finished, model, end: { kind: 'timeout', size } },
    }))
    expect(text()).toMatch(/Time ran out after 1 size.*Not proved/s)
    expect(text().match(/✓[^│]*/g)).toEqual([expect.stringMatching(/^✓ +2 +1 +0 +12 +$/)])
  })

  it('marks a complete search as passed', async () => {
    const { text } = await startExploring(async () => ({
      exploration: { finished, model, end: { kind: 'complete' } },
    }))
    expect(text()).toContain('✓ Every schedule passes at 1 size.')
    expect(text()).not.toContain('Not proved')
  })

  it('opens a counterexample in the run screen', async () => {
    const steps = ['The message is lost.']
    const { text, press, session } = await startExploring(async () => ({
      exploration: {
        finished,
        model,
        end: { kind: 'counterexample', size, steps, evaluation: {} as RunEvaluation },
      },
      gradeResult: { report: violatedReport, failures: [] },
    }))
    expect(text()).toContain('1. The message is lost.')
    await press('enter')
    expect(session.state).toMatchObject({ screen: 'run', run: { outcome: { report: violatedReport } } })
  })

  it('shows an error', async () => {
    const { text } = await startExploring(() => Promise.reject(new Error('EAGAIN')))
    expect(text()).toContain('EAGAIN')
  })
})
