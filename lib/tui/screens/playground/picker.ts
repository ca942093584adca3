import { attempt } from 'es-toolkit/util'
import { escapeJson } from '../../../common/escape.ts'
import type { Body } from '../../../simulator/protocol/message.ts'
import type { EditableText } from '../../kit/keys/edit-text.ts'
import type { Intent } from '../../kit/keys/keymap.ts'

export type ListPicker = { index: number } & (
  | { kind: 'stub' | 'unbroken' | 'request' | 'message' | 'loss' | 'latency' | 'skew' | 'link' }
  /** Asks before `intent` discards the learner's actions. */
  | { kind: 'leave'; label: string; intent: Intent }
  | { kind: 'partition'; side: string[] }
)

export type RequestEditor = { kind: 'editor'; json: EditableText; readsFirst: boolean }

export type Picker = ListPicker | RequestEditor

/** The cursor starts before the closing brace, where the last value ends. */
export function openEditor(body: Body, readsFirst: boolean): RequestEditor {
  const text = escapeJson(JSON.stringify(body))
  return { kind: 'editor', json: { text, cursor: text.length - 1 }, readsFirst }
}

/** Undefined unless the text is a JSON object with a string `type`. */
export function parseRequest({ json }: RequestEditor): Body | undefined {
  const [, body] = attempt(() => JSON.parse(json.text))
  return typeof body?.type === 'string' ? body : undefined
}
