import { type Command, InvalidArgumentError, Option, type OptionValues } from 'commander'
import { UserError } from '../../common/user-error.ts'
import type { CliCommand, OptionSpec } from './definition.ts'
import { describeRange, readNumber } from './numbers.ts'

/**
 * Declares the options, and returns a function that reads those that the user gave. Commander names each value after
 * its flag, but a command may choose another key, such as `tasks` for --task.
 */
export function addOptions(command: Command, specs: CliCommand['options']): () => OptionValues {
  const entries = Object.entries(specs).flatMap(([key, spec]) => {
    const aliases = (spec.aliases ?? []).map((flags) => createOption({ ...spec, flags }).hideHelp())
    return [createOption(spec), ...aliases].map((option) => ({
      key,
      spec,
      option,
      name: option.attributeName(),
    }))
  })
  for (const { spec, option } of entries) {
    const conflicting = entries.filter(({ key }) => spec.conflicts?.includes(key))
    command.addOption(option.conflicts(conflicting.map(({ name }) => name)))
  }
  return () =>
    Object.fromEntries(
      entries
        .filter(({ name }) => command.getOptionValueSource(name) === 'cli')
        // --x and --no-x share a value, which is false if --no-x came last.
        .filter(({ option, name }) => option.negate === (command.getOptionValue(name) === false))
        .map(({ key, option, name }) => [key, option.negate || command.getOptionValue(name)]),
    )
}

function createOption(spec: OptionSpec): Option {
  const { flags, help, choices, unsupported, repeatable } = spec
  const option = new Option(flags, help).hideHelp(help === undefined)
  if (choices !== undefined) {
    const { parseArg: parseChoice } = option.choices(choices)
    return option.argParser((text) => {
      if (unsupported?.values.includes(text)) throw new UserError('unsupported', unsupported.describe(text))
      return parseChoice?.(text, text)
    })
  }
  if (repeatable) return option.argParser((text, previous: string[] = []) => [...previous, text])
  const range = describeRange(spec)
  if (range === undefined) return option
  return option.argParser((text) => {
    const value = readNumber(text, spec)
    if (value === undefined) throw new InvalidArgumentError(`Expected ${range}.`)
    return value
  })
}
