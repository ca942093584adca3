import type { Body, Node, Reply } from 'gossip-workbench'

/** The points at which a defect can come between a correct program and its node. */
export type Hooks = {
  /** Sees a client's request. `handle` is the program's handler. */
  request?(body: Body, handle: (body: Body) => Reply | Promise<Reply>, client: string): Reply | Promise<Reply>
  /** Edits a message to a peer, or a reply that a handler returns to one. */
  send?(body: Body, dest: string): Body
  /** Edits a peer's message or reply, or drops it. Only receivers drop, so a program's message counts stay right. */
  receive?(body: Body, src: string): Body | undefined
  /** While this is true, `every` skips its ticks, and `after` waits. */
  holdsTimers?(): boolean
}

const heldTimerPollMs = 50

export function wrapNode(node: Node, hooks: Hooks = {}): Node {
  const {
    request = (body, handle) => handle(body),
    send = (body) => body,
    receive = (body) => body,
    holdsTimers = () => false,
  } = hooks
  const peers = new Set(node.peers)
  return {
    ...node,
    on: (type, handler) =>
      node.on(type, (body, message) => {
        const { src } = message
        if (!peers.has(src)) return request(body, (edited) => handler(edited, message), src)
        const received = receive(body, src)
        const reply = received && handler(received, message)
        if (body.msg_id === undefined) return reply
        const sendReply = (result: Reply) => (result ? send(result, src) : undefined)
        return reply instanceof Promise ? reply.then(sendReply) : sendReply(reply)
      }),
    send: (dest, body) => node.send(dest, send(body, dest)),
    async rpc(dest, body, options) {
      const reply = receive(await node.rpc(dest, send(body, dest), options), dest)
      if (reply === undefined) throw node.error(0, 'The reply was dropped.')
      return reply
    },
    every: (ms, task) => node.every(ms, () => holdsTimers() || task()),
    after(ms, task) {
      const fire = (): unknown => {
        if (!holdsTimers()) return task()
        timer = node.after(heldTimerPollMs, fire)
      }
      let timer = node.after(ms, fire)
      return { cancel: () => timer.cancel() }
    },
  }
}
