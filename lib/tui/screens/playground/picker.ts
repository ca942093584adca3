import { attempt } from 'es-toolkit/util'
import { escapeJson } from '../../../common/escape.ts'
import type { Body } from '../../../simulator/protocol/message.ts'
import type { Intent } from '../../kit/keys/keymap.ts'

export type ListPicker = { index: number } & (
  | { kind: 'stub' | 'unbroken' | 'request' | 'message' | 'loss' | 'latency' | 'skew' | 'link' }
  /** Asks before `intent` discards the learner's actions. */
  | { kind: 'leave'; label: string; intent: Intent }
  | { kind: 'partition'; side: string[] }
)

/** `cursor` is an index into `characters`. */
export type RequestEditor = { kind: 'editor'; characters: string[]; cursor: number; readsFirst: boolean }

export type Picker = ListPicker | RequestEditor

export type EditorAction =
  | { kind: 'play-cursor'; by: number }
  | { kind: 'play-type'; character: string }
  /** Deletes from this index to the cursor. */
  | { kind: 'play-erase'; from: number }

/** The cursor starts before the closing brace, where the last value ends. */
export function openEditor(body: Body, readsFirst: boolean): RequestEditor {
  const characters = [...escapeJson(JSON.stringify(body))]
  return { kind: 'editor', characters, cursor: characters.length - 1, readsFirst }
}

/** Undefined unless the text is a JSON object with a string `type`. */
export function parseRequest({ characters }: RequestEditor): Body | undefined {
  const [, body] = attempt(() => JSON.parse(characters.join('')))
  return typeof body?.type === 'string' ? body : undefined
}

export function reduceEditor(editor: RequestEditor, action: EditorAction): RequestEditor {
  const { characters, cursor } = editor
  if (action.kind === 'play-cursor')
    return { ...editor, cursor: Math.max(0, Math.min(characters.length, cursor + action.by)) }
  if (action.kind === 'play-type')
    return { ...editor, characters: characters.toSpliced(cursor, 0, action.character), cursor: cursor + 1 }
  return {
    ...editor,
    characters: characters.toSpliced(action.from, cursor - action.from),
    cursor: action.from,
  }
}
