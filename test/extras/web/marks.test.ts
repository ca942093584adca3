import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { buildPageHistory } from '../../../lib/extras/web/data/table.ts'
import { ExplanationView } from '../../../lib/extras/web/explanation/explanation.tsx'
import { HistoryTable } from '../../../lib/extras/web/player/history.tsx'
import { explainProgram } from '../../analysis/explain/graded-explanation.ts'
import { setUpHarness } from '../../runtime/sandbox/harness.ts'

const harness = await setUpHarness()

it('marks only the sibling that should be gone', async () => {
  const { viewer } = await explainProgram(harness, '4.4-one-clock-per-key')
  const page = renderToStaticMarkup(
    createElement(HistoryTable, { history: buildPageHistory(viewer), current: 0 }),
  )
  expect(page.match(/class="bad">[^<]*/g)).toEqual(['class="bad">eggs {c1:1} ✗'])
})

it('dims the call after a skipped ??=, and says that it was skipped', async () => {
  const { explanation } = await explainProgram(harness, '2.4-stale-cache')
  const page = renderToStaticMarkup(createElement(ExplanationView, { explanation, group: 'why' }))
  expect(page).toContain('<span class="comment">createHash(')
  expect(page).toContain('right side of ??= skipped')
})
