import type { EventEmitter } from 'node:events'
import { render } from 'ink'
import { createElement } from 'react'
import { paintAnsi, paintPlain, shouldUseColor } from '../text/paint.ts'
import { renderOutdatedVerdict, renderReport } from '../text/report/report-text.ts'
import { detectSymbols, screenReaderSymbols } from '../text/symbols.ts'
import { App } from './app.tsx'
import { errorSentence } from './error-sentence.ts'
import { createInbox } from './inbox.ts'
import type { LastGradingResult, TuiServices } from './services.ts'
import { createSession, interrupted, type Leaving, type TuiSession } from './session.ts'
import { createTerminal, preserveScrollback, sizeOf, stopReading, type TerminalStreams } from './terminal.ts'

export type AppOptions = TerminalStreams & {
  /** Draws below the prompt instead of on the alternate screen. */
  inline: boolean
  /** A run that belongs to no task, to be shown in place of the track. */
  only?: LastGradingResult
  env: { readonly [name: string]: string | undefined }
  /** Where signals, and errors that nobody caught, are heard of: the process. */
  signals: Pick<EventEmitter, 'on' | 'off'>
}

/** Why the screens end for good, or let an editor have the terminal. */
type Ending = Leaving | { kind: 'hung-up'; exitCode: number } | { kind: 'threw'; error: unknown }

/**
 * Shows the screens until the learner leaves them, then prints the last result where a shell's output goes. Resolves to
 * the exit code. The terminal is as it was before whatever happens; an error that is our own mistake is thrown after that.
 */
export async function runApp(services: TuiServices, options: AppOptions): Promise<number> {
  const { stdin, stdout, stderr, env } = options
  const isScreenReader = env.INK_SCREEN_READER === 'true'
  const theme = {
    paint: shouldUseColor(env) && !isScreenReader ? paintAnsi : paintPlain,
    symbols: isScreenReader ? screenReaderSymbols : detectSymbols(env),
  }
  const terminal = createTerminal(stdin, stdout, !options.inline && !isScreenReader)
  const endings = createInbox<Ending>()
  // `offer` ignores keys that were typed after the one that quits.
  const session = createSession(services, {
    size: sizeOf(stdout),
    isScreenReader,
    only: options.only,
    onLeave: endings.offer,
  })
  const onResize = () => session.resize(sizeOf(stdout))
  stdout.on('resize', onResize)
  let editing = false
  const interrupt = () => {
    // An editor has its own idea of Ctrl-C.
    if (!editing) endings.put({ kind: 'quit', exitCode: interrupted })
  }
  const stopListening = listen(options, { interrupt, end: endings.put, restore: terminal.leave })
  const onError = (error: unknown) => endings.put({ kind: 'threw', error })
  try {
    for (;;) {
      terminal.enter()
      const ink = render(createElement(App, { session, theme }), {
        stdin,
        stderr,
        stdout: preserveScrollback(stdout),
        exitOnCtrlC: false,
        isScreenReaderEnabled: isScreenReader,
        // useSessionState already limits the frame rate.
        maxFps: 240,
      })
      ink.waitUntilExit().catch(onError)
      const ending = await endings.next()
      ink.unmount()
      // In screen-reader mode, Ink leaves the cursor at the end of its last line.
      if (isScreenReader) stdout.write('\n')
      terminal.leave()
      if (ending.kind === 'threw') throw ending.error
      if (ending.kind !== 'edit') return await finish(session, services, options, ending)
      editing = true
      await stopReading(stdin)
      await Promise.race([edit(session, services, ending), endings.filled()])
      editing = false
      session.resize(sizeOf(stdout))
    }
  } finally {
    terminal.leave()
    await session.close()
    stopListening()
    stdout.off('resize', onResize)
  }
}

async function edit(
  session: TuiSession,
  services: TuiServices,
  { file, line }: Leaving & { kind: 'edit' },
): Promise<void> {
  try {
    const isChanged = await services.openEditor(file, line)
    if (!isChanged) session.say('The file is unchanged. Press g to grade it.')
    // In watch mode, saving the file has already started grading.
    else if (!session.state.task?.watching) session.grade()
  } catch (error) {
    session.say(errorSentence(error))
  }
}

async function finish(
  { lastReport }: TuiSession,
  { isCurrent, base }: TuiServices,
  { stdout, env }: AppOptions,
  ending: { kind: 'quit' | 'hung-up'; exitCode: number },
): Promise<number> {
  if (lastReport !== undefined && ending.kind === 'quit') {
    const width = Math.min(sizeOf(stdout).columns, widestReport)
    const paint = shouldUseColor(env) ? paintAnsi : paintPlain
    const pen = { width, paint, symbols: detectSymbols(env) }
    const lines = (await isCurrent(lastReport))
      ? renderReport(lastReport, { ...pen, base })
      : renderOutdatedVerdict(lastReport, pen)
    await new Promise<void>((resolve) => stdout.write(`${lines.join('\n')}\n`, () => resolve()))
  }
  return ending.exitCode
}

/** Hears of all other ways in which the screens may have to end. Returns how to stop hearing. */
function listen(
  { signals, stdin, stdout }: AppOptions,
  { interrupt, end, restore }: { interrupt: () => void; end: (ending: Ending) => void; restore: () => void },
): () => void {
  const threw = (error: unknown) => end({ kind: 'threw', error })
  const hungUp = () => end({ kind: 'hung-up', exitCode: 129 })
  const heard: [Pick<EventEmitter, 'on' | 'off'>, string, (error: unknown) => void][] = [
    [signals, 'SIGINT', interrupt],
    [signals, 'SIGTERM', () => end({ kind: 'quit', exitCode: 143 })],
    [signals, 'SIGHUP', hungUp],
    [signals, 'uncaughtException', threw],
    [signals, 'unhandledRejection', threw],
    [signals, 'exit', restore],
    [stdin, 'end', hungUp],
    [stdin, 'error', hungUp],
  ]
  for (const [source, name, listener] of heard) source.on(name, listener)
  // Kept for good: what is written to a terminal that is gone fails later.
  stdout.on('error', hungUp)
  return () => {
    for (const [source, name, listener] of heard) source.off(name, listener)
  }
}

const widestReport = 100
