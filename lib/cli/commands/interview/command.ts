import type { CliCommand, InvocationOf } from '../definition.ts'
import { all, json, task } from '../shared-options.ts'

export const interviewCommand = {
  name: 'interview',
  summary: 'practice interview questions',
  examples: {
    interview: 'a random question and its answer',
    'interview --practice': 'answer first, then compare',
    'interview --task 2.1': 'the questions for one task',
  },
  description:
    'Shows an interview question with a model answer, common omissions, a follow-up question and sources.',
  options: {
    task,
    all: { ...all, conflicts: ['task'] },
    practice: {
      flags: '--practice',
      help: 'ask one question at a time, and reveal the answer on Enter',
      conflicts: ['json', 'all'],
    },
    json,
  },
} as const satisfies CliCommand

export type InterviewInvocation = InvocationOf<typeof interviewCommand>
