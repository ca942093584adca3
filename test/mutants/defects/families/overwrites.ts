import type { Defect } from '../defect.ts'
import { editStoredValues, isRecord } from '../payloads.ts'
import { except, isStore, only } from '../scopes.ts'
import type { Hooks } from '../wrap.ts'

/** Combines each value from a peer with the last one that the node saw for that key. */
function combineValues(combine: (old: unknown, value: unknown) => unknown): Hooks {
  const values = new Map<unknown, unknown>()
  return {
    request(body, handle) {
      if ('value' in body) values.set(body.key, body.value)
      return handle(body)
    },
    receive: (body) =>
      editStoredValues(body, (value, key) => {
        values.set(key, values.has(key) ? combine(values.get(key), value) : value)
        return values.get(key)
      }),
  }
}

export const overwrites: Defect[] = [
  {
    name: 'null-keeps-old-value',
    summary: 'A replicated null takes the new timestamp, but keeps the old value.',
    source: 'https://github.com/garden-co/jazz/pull/806',
    scopes: [isStore],
    createHooks: () => combineValues((old, value) => value ?? old),
  },
  {
    name: 'objects-are-merged',
    summary: 'A replicated object keeps the fields of the object that it replaces.',
    source: "A write replaces the key's value.",
    scopes: [isStore],
    createHooks: () =>
      combineValues((old, value) => (isRecord(old) && isRecord(value) ? { ...old, ...value } : value)),
  },
  {
    name: 'arrays-never-shrink',
    summary: 'A replicated array is copied over the old one, whose tail remains.',
    source: "A write replaces the key's value.",
    scopes: [isStore],
    createHooks: () =>
      combineValues((old, value) =>
        Array.isArray(old) && Array.isArray(value) ? [...value, ...old.slice(value.length)] : value,
      ),
  },
  {
    name: 'unchanged-write-is-skipped',
    summary: 'Acknowledges a write of what the node already has, without making a new version.',
    source: 'A write beats every entry that its node has seen, and every add counts as a new one.',
    scopes: [
      except('4.5', 'Either of two concurrent writes may win, and reads show no version.'),
      only('4.3 4.4 5.3 5.6', 'Values have no versions.'),
    ],
    edits: {
      '4.3': [
        [
          'const ts =\n      current ===',
          'const ts = current && current.value === value ? current.ts : current ===',
        ],
      ],
      '4.4': [
        [
          'store.set(key, pruneDominated(',
          'if (!store.get(key)?.some((old) => old.value === value)) store.set(key, pruneDominated(',
        ],
      ],
      '5.6': [['merge({ key, value,', 'if (store.get(key)?.value !== value) merge({ key, value,']],
      '5.3': [['elements.set(element, {', 'if (!elements.has(element)) elements.set(element, {']],
    },
  },
]
