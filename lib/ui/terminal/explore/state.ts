import type { ProgramExploration } from '../../../grading/grade/explore-program.ts'
import type { ExplorationProgress } from '../../../grading/grade/explore-sizes.ts'

export type ExploreState = ProgramExploration & { progress?: ExplorationProgress; error?: string }
