import type { z } from 'zod'

/**
 * Ties a schema to a type that can't be derived from it, because a lower layer owns the type. If they differ at any depth,
 * `schemaFor<Step>()(z.object({ … }))` doesn't compile, and the error names the fields. Assignability isn't enough, because
 * it ignores an optional field that only one side has.
 */
export function schemaFor<Type>() {
  return <Schema extends z.ZodType>(schema: SchemaOrDrift<Schema, Leaves<Type>>) => schema as z.ZodType<Type>
}

type SchemaOrDrift<Schema, InType, InSchema = Leaves<z.output<Schema>>> = [InType, InSchema] extends [
  InSchema,
  InType,
]
  ? Schema
  :
      | `Only in the type: ${Exclude<InType, InSchema> & string}`
      | `Only in the schema: ${Exclude<InSchema, InType> & string}`

/** A string for each value that each field can hold, such as ".faults[](crash).restartAt: undefined". */
type Leaves<Type, Path extends string = ''> = string | number | boolean | null extends Type
  ? `${Path}: JSON`
  : Type extends readonly (infer Item)[]
    ? Leaves<Item, `${Path}[]`>
    : Type extends object
      ? keyof { [Key in keyof Type as Leaves<Type[Key], `${Path}${Variant<Type>}.${Name<Key>}`>]: never }
      : `${Path}: ${Name<Type>}`

type Variant<Type> = Type extends { kind: infer Kind } ? `(${Name<Kind>})` : ''

type Name<Type> = string extends Type
  ? '<string>'
  : number extends Type
    ? '<number>'
    : `${Type & (string | number | boolean | null | undefined)}`
