import { type Debugger, Session } from 'node:inspector'
import { SourceMap } from 'node:module'
import type { ScriptBundle } from '../program/bundle.ts'
import { programScriptName, realmScriptName } from '../program/script-names.ts'

const callName = '__workbenchCall'

/** Controls where the user's debugger stops, through a second session inside the process. Its calls are synchronous. */
export class BreakpointControl {
  readonly #session = new Session()
  #depth = 0

  constructor() {
    this.#session.connect()
  }

  /**
   * Runs `call` with all pauses disabled or enabled. Calls can nest, and the innermost one decides.
   * `Debugger.setSkipAllPauses` would affect only our own session, whereas `disableBreaks` affects all of them.
   * `silent` suspends pausing on exceptions, but only if that was turned on before the call.
   */
  run<Result>({ canPause }: { canPause: boolean }, call: () => Result): Result {
    let settle = (): Result => {
      throw new Error("The inspector didn't evaluate the call")
    }
    Reflect.set(globalThis, callName, () => {
      try {
        const result = call()
        settle = () => result
      } catch (error) {
        settle = () => {
          throw error
        }
      }
    })
    // Each evaluation is a new script. Debuggers step over the realm's name, and VS Code doesn't list .cdp scripts.
    // It also ignores exceptions thrown below a .cdp frame, so the outermost call can't be one.
    const name = canPause || this.#depth === 0 ? realmScriptName : 'workbench.cdp'
    const expression = `${callName}()\n//# sourceURL=${name}`
    const params = { expression, disableBreaks: !canPause, silent: !canPause }
    this.#depth++
    this.#session.post('Runtime.evaluate', params)
    this.#depth--
    return settle()
  }

  /** Stops once, at whichever line of the learner's files runs next. `Debugger.pause` would stop in the simulator. */
  pauseAtNextLine({ code, sourceMap }: ScriptBundle): void {
    const session = this.#session
    let scriptId = ''
    session.on('Debugger.scriptParsed', ({ params }) => {
      if (params.url === programScriptName) scriptId = params.scriptId
    })
    // Removes these breakpoints, and lets the run continue if the user's debugger detaches while paused.
    session.once('Debugger.paused', () => session.post('Debugger.disable'))
    session.post('Debugger.enable')
    const map = new SourceMap(sourceMap)
    const lineCount = code.split('\n').length
    for (let lineNumber = 0; lineNumber <= lineCount; lineNumber++) {
      const entry = map.findEntry(lineNumber, Number.MAX_SAFE_INTEGER)
      if (!('originalSource' in entry) || entry.generatedLine !== lineNumber) continue
      if (!entry.originalSource.startsWith('file:') || entry.originalSource.includes('/node_modules/'))
        continue
      // V8 returns at most 1,000 locations per request, so ask line by line.
      const range = { start: { scriptId, lineNumber }, end: { scriptId, lineNumber: lineNumber + 1 } }
      let locations: Debugger.BreakLocation[] = []
      session.post('Debugger.getPossibleBreakpoints', range, (error, result) => {
        if (error === null) locations = (result as Debugger.GetPossibleBreakpointsReturnType).locations
      })
      for (const location of locations) session.post('Debugger.setBreakpoint', { location })
    }
  }
}
