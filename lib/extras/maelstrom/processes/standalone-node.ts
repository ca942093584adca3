import { format } from 'node:util'
import { attempt } from 'es-toolkit/util'
import type { Node } from '../../../simulator/node/api.ts'
import type { NodePort } from '../../../simulator/node/port.ts'
import { createRuntime, type NodeRuntime } from '../../../simulator/node/runtime.ts'
import { type Contract, findContractViolation } from '../../../simulator/protocol/contract.ts'
import { copyBody } from '../../../simulator/protocol/json-copy.ts'
import { isClient, type Message } from '../../../simulator/protocol/message.ts'
import { truncateLine } from '../../../simulator/protocol/parse-line.ts'
import { defaultCaps } from '../../../simulator/trace/plan.ts'

export type StandaloneHost = Pick<NodePort, 'now' | 'random' | 'log' | 'fail'> & {
  /** Writes one serialized message. */
  write(line: string): void
}

/** Adapts a learner's program to Maelstrom's JSON-lines protocol, as a handler of lines. The program starts when `init` arrives. */
export function createStandaloneNode(
  main: (node: Node) => unknown,
  contract: Contract,
  host: StandaloneHost,
) {
  let current: NodeRuntime | undefined
  const write = (src: string, dest: string, body: object) => host.write(JSON.stringify({ src, dest, body }))

  function start(id: string, nodeIds: string[]): void {
    const { now, random, log, fail } = host
    const timers = new Map<number, NodeJS.Timeout>()
    const runtime = createRuntime({
      id,
      nodeIds,
      now,
      random,
      log,
      print: (...parts) => log(format(...parts)),
      fail,
      send: (dest, body, msgId, inReplyTo) => {
        const copied = copyBody(body, defaultCaps.messageBytes)
        if (copied.kind !== 'copied')
          throw new TypeError(
            copied.kind === 'invalid'
              ? copied.detail
              : `the message exceeds ${defaultCaps.messageBytes} bytes`,
          )
        write(id, dest, {
          ...copied.body,
          msg_id: msgId,
          in_reply_to: inReplyTo ?? copied.body.in_reply_to,
        })
      },
      setTimer(timer, ms) {
        const fire = () => {
          timers.delete(timer)
          runtime.fireTimer(timer)
        }
        timers.set(timer, setTimeout(fire, ms))
      },
      clearTimer(timer) {
        clearTimeout(timers.get(timer))
        timers.delete(timer)
      },
      dropMessage() {},
    })
    current = runtime
    main(runtime.node)
  }

  return (line: string): void => {
    const message = parseMessage(line)
    if (message === undefined) {
      if (line.trim() !== '') host.log(`Skipped a line that isn't a JSON message: ${truncateLine(line)}`)
      return
    }
    const { src, dest, body } = message
    if (body.type === 'init') {
      start(body.node_id as string, body.node_ids as string[])
      write(dest, src, { type: 'init_ok', in_reply_to: body.msg_id })
      return
    }
    const isRequest = body.msg_id !== undefined && isClient(src)
    current?.receive(message, isRequest ? findContractViolation(contract, body) : undefined)
  }
}

function parseMessage(line: string): Message | undefined {
  const [, message] = attempt(() => JSON.parse(line) as Message)
  return typeof message?.src === 'string' && typeof message.body?.type === 'string' ? message : undefined
}
