import { z } from 'zod'
import { maxMs } from '../rules/scenarios/live-plan.ts'
import { maxStartSpreadMs } from '../simulator/trace/start-times.ts'

export const string = z.string()
export const strings = z.array(string)
export const flag = z.boolean()
export const count = z.int().min(0)
export const duration = z.number().min(0).max(maxMs)
/** Negative during startup. */
export const time = z.number().min(-maxStartSpreadMs).max(maxMs)
export const value = z.union([string, z.number()])
export const taskNumberSchema = string.regex(/^\d{1,3}\.\d{1,3}$/)
