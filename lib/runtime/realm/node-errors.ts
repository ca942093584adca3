// The errors with which Node's functions reject an argument. Programs may test their class and `code`.

export function createTypeError(name: string, expected: string): TypeError {
  const error = new TypeError(`The "${name}" argument must be ${expected}`)
  return Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' })
}

export function checkFunction(name: string, value: unknown): void {
  if (typeof value !== 'function') throw createTypeError(name, 'a function')
}

export function checkRange(name: string, value: unknown, min: number, max: number): asserts value is number {
  if (typeof value !== 'number') throw createTypeError(name, 'a number')
  if (value >= min && value <= max) return
  const error = new RangeError(`The value of "${name}" must be from ${min} to ${max}, but is ${value}`)
  throw Object.assign(error, { code: 'ERR_OUT_OF_RANGE' })
}

export function checkInteger(
  name: string,
  value: unknown,
  min: number,
  max: number,
): asserts value is number {
  checkRange(name, value, min, max)
  if (Number.isInteger(value)) return
  const error = new RangeError(`The value of "${name}" must be an integer, but is ${value}`)
  throw Object.assign(error, { code: 'ERR_OUT_OF_RANGE' })
}
