import playerScript from 'virtual:player'
import { renderPage } from './page.ts'
import { reportStyles } from './report-styles.ts'

/** All players on the page share one copy of the script, and a page without one has no script. */
export function renderReportPage(title: string, sections: string[]): string {
  // A program's text can't match this, because its quotes are escaped.
  const hasPlayer = sections.some((section) => section.includes(' data-player=""'))
  return renderPage(title, sections, { styles: reportStyles, script: hasPlayer ? playerScript : undefined })
}
