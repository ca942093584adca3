import { EventEmitter, on, once } from 'node:events'
import type { Debugger, Runtime } from 'node:inspector'
import { SourceMap } from 'node:module'
import { fileURLToPath } from 'node:url'

/** Attaches over the DevTools protocol as an editor does, and addresses code by its original file and line. */
export async function attachDebugger(url: string) {
  const socket = new WebSocket(url)
  const events = new EventEmitter()
  socket.addEventListener('message', ({ data }) => {
    const { id, method, params, ...response } = JSON.parse(data)
    events.emit(method ?? `response ${id}`, params ?? response)
  })
  socket.addEventListener('close', () => events.emit('Debugger.paused', undefined))
  let lastId = 0
  async function post(method: string, params = {}) {
    socket.send(JSON.stringify({ id: ++lastId, method, params }))
    const [{ result, error }] = await once(events, `response ${lastId}`)
    if (error !== undefined) throw new Error(`${method}: ${error.message}`)
    return result
  }
  const scripts: Debugger.ScriptParsedEventDataType[] = []
  events.on('Debugger.scriptParsed', (script) => scripts.push(script))
  const logs: unknown[] = []
  events.on('Runtime.consoleAPICalled', ({ args }: Runtime.ConsoleAPICalledEventDataType) =>
    logs.push(args.at(-1)?.value),
  )
  const pauses = on(events, 'Debugger.paused')

  await once(socket, 'open')
  await post('Runtime.enable')
  await post('Debugger.enable')
  const script = scripts.find(({ sourceMapURL }) => sourceMapURL?.startsWith('data:'))
  if (script === undefined) throw new Error('No script has a source map')
  const map = new SourceMap((await (await fetch(String(script.sourceMapURL))).json()) as SourceMap['payload'])
  function locate({ lineNumber, columnNumber = 0 }: Debugger.Location) {
    const entry = map.findEntry(lineNumber, columnNumber)
    if (!('originalSource' in entry) || !entry.originalSource.startsWith('file:')) return undefined
    return { file: fileURLToPath(entry.originalSource), line: entry.originalLine + 1 }
  }

  let isStarted = false
  return {
    script,
    logs,
    post,
    detach: () => socket.close(),
    async setBreakpoint(file: string, line: number): Promise<void> {
      const start = { scriptId: script.scriptId, lineNumber: 0 }
      const { locations } = await post('Debugger.getPossibleBreakpoints', { start })
      const location = (locations as Debugger.Location[]).find(
        (candidate) => locate(candidate)?.file === file && locate(candidate)?.line === line,
      )
      await post('Debugger.setBreakpoint', { location })
    },
    /** Runs to the next pause, and evaluates `expression` there. Resolves to undefined when the run ends. */
    async resume(expression = 'undefined') {
      // The connection may close before the response arrives.
      const method = isStarted ? 'Debugger.resume' : 'Runtime.runIfWaitingForDebugger'
      socket.send(JSON.stringify({ id: ++lastId, method }))
      isStarted = true
      const pause: Debugger.PausedEventDataType | undefined = (await pauses.next()).value?.[0]
      const frame = pause?.callFrames[0]
      if (frame === undefined) return undefined
      const params = { callFrameId: frame.callFrameId, expression, returnByValue: true }
      const { result } = await post('Debugger.evaluateOnCallFrame', params)
      return { ...locate(frame.location), value: result.value }
    },
  }
}
