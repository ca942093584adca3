import type { NodePort } from '../../simulator/node/port.ts'
import { copyBody } from '../../simulator/protocol/json-copy.ts'
import type { HostBridge } from './bridge.ts'
import { copyNodeIds } from './cluster-copies.ts'
import { describeError, getStack, stackOverflowMessage } from './errors.ts'

// Captured before the program can replace them.
const ErrorConstructor = Error
const TypeErrorConstructor = TypeError
const RangeErrorConstructor = RangeError
// Avoids `instanceof`, which the program can override with Symbol.hasInstance.
const isRealmObject = Object.prototype.isPrototypeOf.bind(Object.prototype)
const maxDiscardedReplyBytes = 10_000

/** A node's way out of the realm. It copies what it sends, so that the host never holds the program's objects. */
export function createPort(
  bridge: HostBridge,
  print: NodePort['print'],
  captureLogSite: () => string | undefined,
): NodePort {
  const { send, reportOversizedMessage, setTimer, log, fail, jsonFactory, maxMessageBytes } = bridge
  return {
    skipStackTraces: bridge.skipStackTraces,
    readsAlways: bridge.readsAlways,
    initTimeoutMs: bridge.initTimeoutMs,
    id: bridge.id,
    ...copyNodeIds(bridge.nodeIds, bridge.id),
    send(dest, body, msgId, inReplyTo) {
      const rejection = callHost(() => {
        const copied = copyBody(body, maxMessageBytes, jsonFactory)
        switch (copied.kind) {
          case 'copied':
            // A stdin/stdout program's IDs can be any JSON, and the host must not hold the program's objects.
            // That includes functions, which a parsed body can inherit and the host would pass on to another node.
            return send(
              dest,
              copied.body,
              copied.size,
              isReference(msgId) ? copied.body.msg_id : msgId,
              isReference(inReplyTo) ? copied.body.in_reply_to : inReplyTo,
            )
          case 'invalid':
            return copied.detail
          case 'too-large':
            return reportOversizedMessage()
        }
      })
      if (rejection !== undefined) throw new TypeErrorConstructor(rejection)
    },
    setTimer(timer, ms) {
      const rejection = callHost(() => setTimer(timer, ms))
      if (rejection !== undefined) throw new ErrorConstructor(rejection)
    },
    clearTimer: (timer) => callHost(() => bridge.clearTimer(timer)),
    now: () => callHost(bridge.now),
    random: () => callHost(bridge.random),
    print,
    log(text) {
      // Formatting uses built-ins, so a program that replaces them can make `text` any value.
      const rejection = callHost(() => log(`${text}`, captureLogSite()))
      if (rejection !== undefined) throw new ErrorConstructor(rejection)
    },
    fail(error, activity, callSite) {
      const stack = getStack(error)
      callHost(() =>
        fail(
          activity,
          describeError(error),
          callSite === undefined ? stack : `${stack}\n${getStack(callSite)}`,
        ),
      )
    },
    dropMessage: (reason) => callHost(() => bridge.dropMessage(reason)),
    discardReply(request, body) {
      if (bridge.recordDiscardedReply === undefined) return
      try {
        const copied = copyBody(body, maxDiscardedReplyBytes, jsonFactory)
        if (copied.kind === 'copied') bridge.recordDiscardedReply(`${request.src}`, copied.body, copied.size)
      } catch {
        // An ordinary run never reads this reply, so a getter that throws mustn't end a recorded one.
      }
    },
  }
}

function isReference(value: unknown): boolean {
  return typeof value === 'function' || (typeof value === 'object' && value !== null)
}

/** Replaces host errors, such as a stack overflow, with realm errors, so that they can't leak host constructors. */
export function callHost<T>(call: () => T): T {
  try {
    return call()
  } catch (error) {
    const isHostObject = typeof error === 'object' && error !== null && !isRealmObject(error)
    throw isHostObject ? new RangeErrorConstructor(stackOverflowMessage) : error
  }
}
