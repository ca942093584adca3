import type { NodePort } from '../../simulator/node/port.ts'
import { defineOwnProperty } from '../../simulator/protocol/json-copy.ts'
import type { Body, Json, Message } from '../../simulator/protocol/message.ts'
import { copyRecordLazily } from './cluster-copies.ts'

// Captured before the program can replace them.
const { keys } = Object
const { isArray } = Array

/** Deep-copies host JSON into objects with this realm's prototypes. */
export function copyIn(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value
  if (isArray(value)) {
    const array: Json[] = []
    for (let index = 0; index < value.length; index++) {
      const item = value[index] as Json
      array[index] = typeof item === 'object' ? copyIn(item) : item
    }
    return array
  }
  const copy: { [key: string]: Json } = {}
  const names = keys(value)
  for (let index = 0; index < names.length; index++) {
    const name = names[index] as string
    const original = value[name] as Json
    const item = typeof original === 'object' ? copyIn(original) : original
    // An inherited property may be read-only or a setter, like "__proto__".
    if (name in copy) defineOwnProperty(copy, name, item)
    else copy[name] = item
  }
  return copy
}

/** Copying can throw if the program has defined setters on built-in prototypes. */
export function tryCopyIn<T extends Message | readonly Body[]>(original: T, port: NodePort): T | undefined {
  try {
    return copyIn(original as unknown as Json) as unknown as T
  } catch (error) {
    port.fail(error, 'receiving a message')
    return undefined
  }
}

/** Most nodes read only their own neighbors, so each entry is copied when it's first used. */
export function tryCopyTopologyIn(message: Message, port: NodePort): Message | undefined {
  const topology = message.body.topology as { [node: string]: Json }
  const copy = tryCopyIn<Message>({ ...message, body: { ...message.body, topology: null } }, port)
  if (copy !== undefined) copy.body.topology = copyRecordLazily(topology, copyIn)
  return copy
}
