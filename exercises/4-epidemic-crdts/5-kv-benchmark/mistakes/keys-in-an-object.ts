import { plainObjectStoreMistake } from '#mistakes'
import { requestTypes } from '../bounds.ts'
import { getWrites } from '../checks/writes.ts'

export const keysInAnObject = plainObjectStoreMistake('keys-in-an-object', requestTypes.read, getWrites)
