import { fanoutScreen } from './fanout/screen.ts'
import { helpLines, helpScreen } from './help/screen.ts'
import { layoutOf, scrollLimit } from './layout.ts'
import { lwwScreen, lwwScrolling } from './lww/screen.ts'
import { orderScreen } from './order/screen.ts'
import { messagesInView } from './run/panes.ts'
import { readingScroll } from './run/reading.ts'
import { resultDocument } from './run/result.ts'
import { runScreen } from './run/screen.ts'
import type { ScreenContext, ScreenView } from './screen-view.ts'
import type { AppState } from './state.ts'
import { studyDocument, studyScreen, studyTextHeight } from './study/screen.ts'
import { taskDocument, taskScreen } from './task/screen.ts'
import { trackScreen } from './track/screen.ts'

/** What is on the screen. */
export function screenOf(state: AppState, tools: ScreenContext): ScreenView {
  const layout = layoutOf(state.size)
  if (state.help !== undefined) return helpScreen(state, layout, tools)
  switch (state.screen) {
    case 'track':
      return trackScreen(state, layout, tools)
    case 'task':
      return taskScreen(state, layout, tools)
    case 'run':
      return runScreen(state, layout, tools)
    case 'fanout':
      return state.fanout === undefined
        ? trackScreen(state, layout, tools)
        : fanoutScreen(state.fanout, layout, tools)
    case 'lww':
      return state.lww === undefined ? trackScreen(state, layout, tools) : lwwScreen(state.lww, layout, tools)
    case 'order':
      return state.order === undefined
        ? trackScreen(state, layout, tools)
        : orderScreen(state.order, layout, tools)
    case 'study':
      return state.study === undefined
        ? trackScreen(state, layout, tools)
        : studyScreen(state.study, layout, tools)
  }
}

/** What can be scrolled: the line it begins with, how many are seen at once, how far it goes, where the hints begin. */
export function scrollingOf(
  state: AppState,
  tools: ScreenContext,
): { first: number; height: number; limit: number; hintsAt: number[] } {
  const layout = layoutOf(state.size)
  const scrolling = (first: number, lines: string[], height: number, hintsAt: number[] = []) => ({
    ...{ first, height, limit: scrollLimit(lines.length, height), hintsAt },
  })
  const { help, screen, task, run, lww, study } = state
  if (help !== undefined) return scrolling(help, helpLines(state, layout, tools), layout.body)
  if (screen === 'run' && run !== undefined) {
    if (run.pane === 'messages' && run.exhibit !== undefined)
      return { ...messagesInView(run.exhibit, layout.body - 1, tools), hintsAt: [] }
    if ((run.pane === 'hint' || run.pane === 'whole') && run.exhibit !== undefined)
      return { first: run.scroll, ...readingScroll({ state, exhibit: run.exhibit, layout, tools }) }
    const { lines, hintsAt } = resultDocument(state, layout.width, tools)
    return scrolling(run.scroll, lines, layout.body, hintsAt)
  }
  if (screen === 'task' && task !== undefined) {
    const { lines, hintsAt } = taskDocument(task, layout, tools)
    return scrolling(task.scroll, lines, layout.body, hintsAt)
  }
  if (screen === 'lww' && lww !== undefined) {
    const { lines, height } = lwwScrolling(lww, layout, tools)
    return scrolling(lww.scroll, lines, height)
  }
  if (screen === 'study' && study !== undefined)
    return scrolling(study.scroll, studyDocument(study, layout, tools), studyTextHeight(layout))
  return scrolling(0, [], layout.body)
}
