import { plainObjectStoreMistake } from '#mistakes'
import { getWrites } from '../checks/writes.ts'

export const plainObjectStore = plainObjectStoreMistake('keys-as-fields', 'vv_read', getWrites)
