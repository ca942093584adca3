import type { CliCommand } from '../../options/definition.ts'

export const doctorCommand = {
  name: 'doctor',
  summary: 'check your installation',
  examples: { doctor: 'Node.js, sandbox, workspace, editor and terminal' },
  description:
    "Tests everything the workbench depends on and suggests fixes. Exits with code 3 if a requirement isn't met.",
  options: {},
} as const satisfies CliCommand
