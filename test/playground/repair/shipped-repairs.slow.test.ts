import { describeRepairs, fastRepair, halfRepairs } from './describe-repairs.ts'

describeRepairs(Object.keys(halfRepairs).filter((slug) => slug !== fastRepair))
