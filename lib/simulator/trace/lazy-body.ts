// A heavy run sends gigabytes, so its trace holds large bodies compressed, and shares equal ones. Nothing is left out:
// a lazy body reads like any other, though `structuredClone` rejects it.
// The functions here answer the common questions about a body without decoding it.

import { type Body, isHeader } from '../protocol/message.ts'

/** The part of a body that a resend repeats: everything but the values of its IDs. */
export type BodyContent = {
  /** `digestContent` of its JSON. */
  digest: string
  /** The UTF-8 length of its JSON. */
  bytes: number
  /** Decodes it. The result may be shared, so don't modify it. */
  read(): Body
}

/** The fields that a lazy body can answer without decoding. */
export type BodyHeader = Pick<Body, 'type' | 'msg_id' | 'in_reply_to'>

const contentKey = Symbol('content')

class Target {
  readonly header: BodyHeader
  readonly content: BodyContent

  constructor(header: BodyHeader, content: BodyContent) {
    this.header = header
    this.content = content
  }

  /** `util.inspect` bypasses a proxy's traps, but calls this method of its target with the proxy as `this`. */
  [Symbol.for('nodejs.util.inspect.custom')](): object {
    return { ...this }
  }
}

function readField({ header, content }: Target, field: string | symbol): unknown {
  if (field === contentKey) return content
  return Reflect.get(typeof field === 'string' && isHeader(field) ? header : content.read(), field)
}

const handler: ProxyHandler<Target> = {
  get: readField,
  has: ({ content }, field) => field in content.read(),
  ownKeys: ({ content }) => Object.keys(content.read()),
  getOwnPropertyDescriptor: (target, field) =>
    Object.hasOwn(target.content.read(), field)
      ? { value: readField(target, field), enumerable: true, configurable: true }
      : undefined,
  getPrototypeOf: () => Object.prototype,
  set: () => false,
}

/** A read-only body that is decoded whenever a field outside its header is read. */
export function createLazyBody(header: BodyHeader, content: BodyContent): Body {
  return new Proxy(new Target(header, content), handler) as unknown as Body
}

function getContent(body: unknown): BodyContent | undefined {
  return (body as { [contentKey]?: BodyContent } | null | undefined)?.[contentKey]
}

/** A body's content. The IDs become 0, so that the fields keep their order. */
export function toContent(body: Body): Body {
  if (body.msg_id === undefined && body.in_reply_to === undefined) return body
  const content = { ...body }
  if (content.msg_id !== undefined) content.msg_id = 0
  if (content.in_reply_to !== undefined) content.in_reply_to = 0
  return content
}

export function digestContent(json: string): string {
  // Loaded on first use, because every runner would pay for it at startup.
  return process.getBuiltinModule('node:crypto').hash('sha1', json, 'base64')
}

/** No body with shorter JSON is lazy, because the proxy would take more memory than the body. */
export const minLazyLength = 128

/** A short string that is equal for two bodies exactly if they differ at most in the values of their IDs. */
export function getContentKey(body: Body): string {
  const digest = getContent(body)?.digest
  if (digest !== undefined) return digest
  const json = JSON.stringify(toContent(body))
  return json.length < minLazyLength ? json : digestContent(json)
}

/** The UTF-8 length of a body as JSON. */
export function getBodyBytes(body: Body): number {
  const content = getContent(body)
  if (content === undefined) return getPlainBodyBytes(body)
  const getExtraBytes = (id: unknown) => (id === undefined ? 0 : Buffer.byteLength(JSON.stringify(id)) - 1)
  return content.bytes + getExtraBytes(body.msg_id) + getExtraBytes(body.in_reply_to)
}

/** Checks and pictures ask for the same sizes many times. Only a large body costs more to serialize than to cache. */
const largeBodyBytes = new WeakMap<Body, number>()
const minCachedBytes = 500

function getPlainBodyBytes(body: Body): number {
  const bytes = largeBodyBytes.get(body) ?? Buffer.byteLength(JSON.stringify(body))
  if (bytes >= minCachedBytes) largeBodyBytes.set(body, bytes)
  return bytes
}

/** A plain object with the body's payload, which is faster to scan. Its IDs may differ from the body's. */
export function readPayload<Part>(body: Part): Part | Body {
  return getContent(body)?.read() ?? body
}

/** Caches a function of a body's payload, so that it runs once for all the lazy bodies that share their content. */
export function memoizePerContent<Result>(compute: (payload: Body) => Result): (body: Body) => Result {
  const cache = new WeakMap<BodyContent, Result>()
  return (body) => {
    const content = getContent(body)
    if (content === undefined) return compute(body)
    return cache.getOrInsertComputed(content, () => compute(content.read()))
  }
}

export function isLazyBody(body: Body): boolean {
  return getContent(body) !== undefined
}
