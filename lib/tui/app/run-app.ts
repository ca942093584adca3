import type { EventEmitter } from 'node:events'
import { type AppProps, render } from 'ink'
import { createElement, createRef } from 'react'
import { paintAnsi, paintPlain, shouldUseColor } from '../../render/format/paint.ts'
import { detectSymbols, screenReaderSymbols } from '../../render/format/symbols.ts'
import { renderBriefReport, renderFullReport } from '../../render/print/brief-report.ts'
import { renderOutdatedVerdict } from '../../render/print/report-text.ts'
import type { TuiServices } from '../kit/store/services.ts'
import { formatError } from '../kit/store/store.ts'
import { App } from './app.tsx'
import { createInbox } from './inbox.ts'
import { type LeaveRequest, sigintExitCode } from './input.ts'
import { createSession, type OpeningOptions, type TuiSession } from './session.ts'
import {
  adaptForInk,
  createTerminal,
  getTerminalSize,
  listenForJobControl,
  type TerminalStreams,
} from './terminal.ts'

export type AppOptions = TerminalStreams &
  OpeningOptions & {
    /** Draws below the prompt instead of on the alternate screen. */
    inline: boolean
    env: { readonly [name: string]: string | undefined }
    /** Emits signals and uncaught errors. It's `process`, except in tests. */
    signals: Pick<EventEmitter, 'on' | 'off' | 'emit'>
  }

type ExitReason =
  LeaveRequest | { kind: 'resume' } | { kind: 'hangup'; exitCode: number } | { kind: 'error'; error: unknown }

/** Runs the UI, prints the last result, and resolves to the exit code. Always restores the terminal, even on errors. */
export async function runApp(services: TuiServices, options: AppOptions): Promise<number> {
  const { stdin, stdout, stderr, env } = options
  const isScreenReader = env.INK_SCREEN_READER === 'true'
  const theme = {
    paint: shouldUseColor(env) && !isScreenReader ? paintAnsi : paintPlain,
    symbols: isScreenReader ? screenReaderSymbols : detectSymbols(env),
  }
  const terminal = createTerminal(options, !options.inline && !isScreenReader)
  const exits = createInbox<ExitReason>()
  // `offer` ignores keys that were typed after the one that quits.
  const session = createSession(services, {
    ...options,
    size: getTerminalSize(stdout),
    isScreenReader,
    onLeave: exits.offer,
    onSuspend: () => terminal.isEntered() && jobControl.suspend(),
  })
  const onResize = () => session.resize(getTerminalSize(stdout))
  stdout.on('resize', onResize)
  let isEditing = false
  const interrupt = () => {
    // The editor handles Ctrl-C itself.
    if (!isEditing) exits.put({ kind: 'quit', exitCode: sigintExitCode })
  }
  const stopListening = listenForExit(options, { interrupt, end: exits.put, restore: terminal.leave })
  const jobControl = listenForJobControl(options.signals, {
    onSuspend: terminal.leave,
    // The shell has reset the terminal's mode and drawn on the screen, so draw the UI again.
    onResume: () => isEditing || exits.offer({ kind: 'resume' }),
  })
  function takeTerminal() {
    // A suspended job isn't told about a resize. This makes Node.js read the window's size again.
    options.signals.emit('SIGWINCH')
    terminal.enter()
  }
  function releaseTerminal() {
    // In screen-reader mode, Ink leaves the cursor at the end of its last line.
    if (isScreenReader) stdout.write('\n')
    terminal.leave()
  }
  try {
    takeTerminal()
    const app = createRef<AppProps>()
    const ink = render(createElement(App, { session, theme, ref: app }), {
      stdin,
      stderr,
      stdout: adaptForInk(stdout, terminal.isEntered),
      isScreenReaderEnabled: isScreenReader,
      // useSessionState already limits the frame rate.
      maxFps: 240,
    })
    ink.waitUntilExit().catch((error: unknown) => exits.put({ kind: 'error', error }))
    let reason = await exits.next()
    while (reason.kind === 'edit' || reason.kind === 'resume') {
      releaseTerminal()
      const suspension = await app.current?.suspendTerminal()
      if (reason.kind === 'edit') {
        isEditing = true
        await Promise.race([edit(session, services, reason.file, reason.line), exits.waitForItem()])
        isEditing = false
      }
      takeTerminal()
      await suspension?.resume()
      reason = await exits.next()
    }
    ink.unmount()
    releaseTerminal()
    if (reason.kind === 'error') throw reason.error
    return await printLastReport(session, services, options, reason)
  } finally {
    terminal.leave()
    await session.close()
    stopListening()
    jobControl.unsubscribe()
    stdout.off('resize', onResize)
  }
}

async function edit(session: TuiSession, services: TuiServices, file: string, line?: number) {
  try {
    // A change needs nothing more, because the file is being watched.
    if (!(await services.openEditor(file, line))) session.notify('The file is unchanged.')
  } catch (error) {
    session.notify(formatError(error))
  }
}

async function printLastReport(
  { lastReport }: TuiSession,
  { isCurrent, base }: TuiServices,
  { stdout, env }: AppOptions,
  reason: { kind: 'quit' | 'hangup'; exitCode: number },
): Promise<number> {
  if (lastReport !== undefined && reason.kind === 'quit') {
    const width = Math.min(getTerminalSize(stdout).columns, maxReportWidth)
    const paint = shouldUseColor(env) ? paintAnsi : paintPlain
    const style = { width, paint, symbols: detectSymbols(env) }
    const renderResult = lastReport.debrief ? renderBriefReport : renderFullReport
    const lines = (await isCurrent({ report: lastReport }))
      ? renderResult(lastReport, { ...style, base, height: getTerminalSize(stdout).rows })
      : renderOutdatedVerdict(lastReport, style)
    await new Promise<void>((resolve) => stdout.write(`${lines.join('\n')}\n`, () => resolve()))
  }
  return reason.exitCode
}

type ExitHandlers = { interrupt(): void; end(reason: ExitReason): void; restore(): void }

/** Subscribes to signals, uncaught errors and hangups. Returns a function that unsubscribes. */
function listenForExit({ signals, stdin, stdout }: AppOptions, { interrupt, end, restore }: ExitHandlers) {
  const onError = (error: unknown) => end({ kind: 'error', error })
  const onHangup = () => end({ kind: 'hangup', exitCode: 129 })
  const listeners: [Pick<EventEmitter, 'on' | 'off'>, string, (error: unknown) => void][] = [
    [signals, 'SIGINT', interrupt],
    [signals, 'SIGTERM', () => end({ kind: 'quit', exitCode: 143 })],
    [signals, 'SIGHUP', onHangup],
    [signals, 'uncaughtException', onError],
    [signals, 'unhandledRejection', onError],
    [signals, 'exit', restore],
    [stdin, 'end', onHangup],
    [stdin, 'error', onHangup],
  ]
  for (const [source, name, listener] of listeners) source.on(name, listener)
  // Never removed, because writes to a closed terminal fail asynchronously.
  stdout.on('error', onHangup)
  return () => {
    for (const [source, name, listener] of listeners) source.off(name, listener)
  }
}

const maxReportWidth = 100
