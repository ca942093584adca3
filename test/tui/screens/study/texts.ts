import type { ComparisonResult } from '../../../../lib/demos/compare/comparison.ts'
import type { StudyTexts } from '../../../../lib/tui/kit/store/services.ts'
import { createQuestion } from '../../../course/study/questions.ts'
import { track } from '../../track.ts'

const [task] = track.tasks
if (task === undefined) throw new Error('the track has no task')
const source = { text: 'A paper', url: `https://example.org/${'a-long-path/'.repeat(8)}paper.pdf` }

export const comparisonResult: ComparisonResult = {
  slug: 'spreading',
  title: 'Flood or tree',
  question: 'How should a value spread?',
  seed: 1,
  contenders: ['flood', 'tree'].map((name) => ({
    chooseWhen: 'it suits you',
    price: 'messages',
    name,
    program: `${name}.ts`,
    description: 'forwards values',
  })),
  trials: [
    {
      name: 'healthy',
      title: 'No faults.',
      metrics: [{ id: 'messages', heading: 'messages', unit: 'count' }],
      rows: [[56], [24]],
      samples: [[Array(5).fill(56)], [Array(5).fill(24)]],
    },
  ],
}

/** Task 1.1 has one question and no reading. */
export const studyTexts: StudyTexts = {
  interview: ['flood', 'gossip', 'both'].map((id, index) =>
    createQuestion(id, { number: index + 1, tasks: index === 0 ? ['1.1'] : ['2.1'], sources: [source] }),
  ),
  mistakes: [
    {
      task,
      tasks: ['1.1'],
      slug: 'no-forward',
      title: 'No forwarding',
      cause: 'The node only stores values.',
      fix: 'Forward them.',
      language: 'ts',
      program: '/no-forward.ts',
    },
    {
      task,
      tasks: ['1.1'],
      slug: 'no-dedup',
      title: 'Missing deduplication',
      cause: 'The node forwards duplicates.',
      fix: 'Track seen values in a Set.',
      language: 'ts',
      program: '/no-dedup.ts',
      whyItMatters: 'A **storm**.',
    },
  ],
  concepts: [
    { term: 'Flooding', also: [], tasks: ['1.1'], text: 'Forward to every neighbor.', sources: [source] },
  ],
  comparisons: [
    { ...comparisonResult, trials: [] },
    { ...comparisonResult, title: 'Push or pull', trials: [] },
  ],
  reading: [
    {
      title: 'Epidemics',
      by: 'Demers',
      year: 1987,
      url: source.url,
      tasks: ['2.3'],
      about: '',
      lookFor: 'The tables.',
    },
  ],
  prerequisites: [
    {
      title: 'Clocks',
      from: ['4.3'],
      tasks: ['4.3', '4.4', '4.5'],
      practice: [],
      about: 'Physical clocks drift.',
      whoMaySkip: 'Anyone who knows about clock skew.',
      sources: [source],
    },
    { order: track.tasks },
  ],
}
