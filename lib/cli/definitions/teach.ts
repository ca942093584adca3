import type { CliCommand } from '../commands/definition.ts'

export const teachCommands: CliCommand[] = [
  {
    name: 'class',
    arguments: '<folder>',
    summary: 'grade a whole class',
    examples: {
      'class submissions --task 1.1': 'one task',
      'class submissions --report out': 'every submitted task',
    },
    description:
      'Grades a folder with one subfolder or file per learner, as exported by GitHub Classroom, Moodle or Canvas. Writes a page for each learner, plus an overview page, a CSV and a JUnit file. Run it again to resume after an interruption. Each submission runs in its own processes, which bubblewrap isolates on Linux.',
    options: ['tasks', 'report', 'map', 'seed', 'requireIsolation', 'cpuLimit'],
    load: () => import('../commands/class/run.ts'),
  },
]
