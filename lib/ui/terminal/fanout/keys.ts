import type { Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit } from '../keys/shared-bindings.ts'

export const fanoutKeys: Keymap = {
  bindings: [
    {
      keys: ['up', 'k'],
      label: 'which',
      help: 'Go to the setting above',
      intent: { kind: 'fanout-field', by: -1 },
    },
    { keys: ['down', 'j'], help: 'Go to the setting below', intent: { kind: 'fanout-field', by: 1 } },
    { keys: ['right', 'l'], label: 'more', help: 'Turn it up', intent: { kind: 'fanout-turn', by: 1 } },
    { keys: ['left', 'h'], label: 'less', help: 'Turn it down', intent: { kind: 'fanout-turn', by: -1 } },
    {
      keys: ['r'],
      label: 'another run',
      help: 'Show another run with the same settings',
      intent: { kind: 'fanout-sample' },
    },
    {
      keys: ['g'],
      label: 'guess',
      help: 'Guess how K grows with the number of nodes, and see why',
      intent: { kind: 'fanout-guess', open: true },
    },
    { ...back, help: 'Go back to the list of tasks' },
    quit,
    help,
    interrupt,
  ],
}

/** First a guess, then the curves, over K or over what K has beyond the logarithm. */
export const guessKeys: Keymap = {
  bindings: [
    {
      keys: ['1', '2', '3', '4'],
      label: 'guess',
      written: () => '1-4',
      help: 'Take this for the answer',
      intent: (key) => ({ kind: 'guess-choose', choice: Number(key) - 1 }),
      enabled: ({ fanout }) =>
        fanout?.guess?.chosen === undefined || 'You have guessed; esc and g ask again.',
    },
    {
      keys: ['enter', 'space', 'right', 'left'],
      label: ({ fanout }) => (fanout?.guess?.across === 'K' ? 'take ln N away from K' : 'over K again'),
      help: 'Show the curves over K - ln N, or over K again',
      intent: { kind: 'guess-across' },
      enabled: ({ fanout }) =>
        fanout?.guess?.chosen !== undefined || 'Guess first, by one of the keys 1 to 4.',
    },
    { ...back, help: 'Go back to the calculator', intent: { kind: 'fanout-guess', open: false } },
    quit,
    help,
    interrupt,
  ],
}
