import type { Body } from 'gossip-workbench'
import type { Defect } from './defect.ts'
import { admitNewItems, admitRepairedItems, decodeWith, deduplicateBy } from './mechanisms.ts'
import type { Hooks } from './wrap.ts'

function stackHooks(inner: Hooks, outer: Hooks): Hooks {
  const send = (hooks: Hooks, body: Body, dest: string) => hooks.send?.(body, dest) ?? body
  const receive = (hooks: Hooks, body: Body | undefined, src: string) =>
    body && hooks.receive ? hooks.receive(body, src) : body
  return {
    request(body, handle, client) {
      const next = (edited: Body) => (inner.request ? inner.request(edited, handle, client) : handle(edited))
      return outer.request ? outer.request(body, next, client) : next(body)
    },
    send: (body, dest) => send(outer, send(inner, body, dest), dest),
    receive: (body, src) => receive(inner, receive(outer, body, src), src),
  }
}

export const control: Defect = {
  name: 'control',
  summary: 'Uses every shared mechanism, without a bug.',
  source: 'A correct program passes.',
  scopes: [],
  createHooks: () =>
    [
      decodeWith((item) => item),
      admitNewItems((item) => item),
      admitRepairedItems((item) => item),
      deduplicateBy(({ src, incarnation, count }) => `${src} ${incarnation} ${count}`),
    ].reduce(stackHooks),
}
