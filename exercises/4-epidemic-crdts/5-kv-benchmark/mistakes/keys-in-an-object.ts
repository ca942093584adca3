import { plainObjectStoreMistake } from '#mistakes'
import { requestTypes } from '../bounds.ts'
import { getWrites } from '../checks/writes.ts'

export const plainObjectStore = plainObjectStoreMistake('keys-in-an-object', requestTypes.readType, getWrites)
