import type { EventEmitter } from 'node:events'
import { loadMarkdownRenderer } from '../text/markdown.ts'
import { paintAnsi, paintPlain, shouldUseColor } from '../text/paint.ts'
import { renderOutdatedVerdict, renderReport } from '../text/report/report-text.ts'
import { detectSymbols, screenReaderSymbols } from '../text/symbols.ts'
import { createCache } from './cache.ts'
import { startDrawing } from './drawing.ts'
import { errorSentence } from './error-sentence.ts'
import { createInbox } from './inbox.ts'
import type { KeyName } from './keys/keymap.ts'
import { createPace } from './pace.ts'
import type { ScreenContext } from './screen-view.ts'
import type { LastGradingResult, TuiServices } from './services.ts'
import { createSession, interrupted, type Leaving, type TuiSession } from './session.ts'
import { createTerminal, sizeOf, stopReading, type TerminalStreams } from './terminal.ts'
import { tickMs } from './ticker.ts'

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
  const { stdin, stdout } = options
  const tools = toolsFor(services, options)
  const alternate = !options.inline && !tools.spoken
  const terminal = createTerminal(stdin, stdout, alternate)
  const endings = createInbox<Ending>()
  let redraw = () => {}
  const pace = createPace(services.clock, tickMs, () => redraw())
  const session = createSession(services, {
    ...{ size: sizeOf(stdout), tools, only: options.only },
    // A key that was pressed with the one that leaves means nothing any more.
    onLeave: endings.offer,
    onChange: pace.change,
  })
  let editing = false
  const interrupt = () => {
    // An editor has its own idea of Ctrl-C.
    if (!editing) endings.put({ kind: 'quit', exitCode: interrupted })
  }
  const stopListening = listen(options, { interrupt, end: endings.put, restore: terminal.leave })
  const input = { onKey: (key: KeyName) => pace.answer(() => session.press(key)), onPaste: session.paste }
  const onError = (error: unknown) => endings.put({ kind: 'threw', error })
  try {
    for (;;) {
      terminal.enter()
      const drawing = startDrawing(session, options, { alternate, input, onError })
      redraw = drawing.redraw
      await drawing.ready
      if (session.tools.render === undefined)
        loadMarkdownRenderer().then(session.bring, (error: unknown) => session.say(errorSentence(error)))
      const ending = await endings.next()
      drawing.end()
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
  }
}

function toolsFor({ base }: TuiServices, { env }: AppOptions): ScreenContext {
  const spoken = env.INK_SCREEN_READER === 'true'
  const paint = shouldUseColor(env) && !spoken ? paintAnsi : paintPlain
  return {
    paint,
    symbols: spoken ? screenReaderSymbols : detectSymbols(env),
    render: undefined,
    base,
    spoken,
    remember: createCache(),
  }
}

async function edit(
  session: TuiSession,
  services: TuiServices,
  { file, line }: Leaving & { kind: 'edit' },
): Promise<void> {
  try {
    const isChanged = await services.openEditor(file, line)
    const { screen, task } = session.state
    // A result on the screen is of an older program now. Where the file is watched, the change is heard of anyway.
    if (isChanged && screen === 'run' && task?.watching === false) session.press('r')
    else session.say(edited)
  } catch (error) {
    session.say(errorSentence(error))
  }
}

async function finish(
  { lastReport, tools }: TuiSession,
  { isCurrent }: TuiServices,
  { stdout, env }: AppOptions,
  ending: { kind: 'quit' | 'hung-up'; exitCode: number },
): Promise<number> {
  if (lastReport !== undefined && ending.kind === 'quit') {
    const width = Math.min(sizeOf(stdout).columns, widestReport)
    const paint = shouldUseColor(env) ? paintAnsi : paintPlain
    const pen = { width, paint, symbols: detectSymbols(env) }
    const lines = (await isCurrent(lastReport))
      ? renderReport(lastReport, { ...pen, base: tools.base })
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
const edited = 'Back from the editor; g grades your program.'
