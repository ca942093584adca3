import { describeVerdict, renderReportDetails } from '../../text/report/report-text.ts'
import { Pane } from '../components/pane.tsx'
import { Screen } from '../components/screen.tsx'
import { ScrollText } from '../components/scroll-view.tsx'
import { Tabs } from '../components/tabs.tsx'
import type { AppState } from '../state.ts'
import { getActiveTab, getReport, runTabs } from './state.ts'

export function RunScreen({ state: { run } }: { state: AppState }) {
  if (!run) return null
  const report = getReport(run)
  return (
    <Screen title={run.task} status={report ? describeVerdict(report) : 'grading'}>
      <Tabs names={runTabs} selected={getActiveTab(run)} />
      <Pane>{report && <ScrollText render={(style) => renderReportDetails(report, style).flat()} />}</Pane>
    </Screen>
  )
}
