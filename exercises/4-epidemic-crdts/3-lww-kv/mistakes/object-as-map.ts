import { plainObjectStoreMistake } from '#mistakes'
import { getUpdates } from '../checks/updates.ts'

export const objectAsMap = plainObjectStoreMistake('object-as-map', 'kv_read', getUpdates)
