import { plainObjectStoreMistake } from '#mistakes'
import { getWrites } from '../checks/writes.ts'

export const keysAsFields = plainObjectStoreMistake('keys-as-fields', 'vv_read', getWrites)
