import { z } from 'zod'
import type { ClassLearner } from '../intake/learners.ts'
import { reportFormat } from '../records/records.ts'

const typedCellSchema = z.object({
  /** One of the learner's IDs. */
  learner: z.string(),
  /** A task's number for a grade, and otherwise the column's heading. */
  column: z.string(),
  kind: z.enum(['grade', 'text']),
  /** A grade is a number, "EX" for excused work, or empty. */
  value: z.string(),
  /** The task's points for a pass when the grade was typed. If absent, they are the report's. */
  outOf: z.number().optional(),
  /** The learner's attempt files when we first read the cell. Any other attempt is a later one. */
  attempts: z.array(z.string()),
  /** Orders the cells by when we read them. */
  revision: z.int(),
  /** Set if the cell was typed into a shard's gradebook, which can then still change it. */
  isFromShard: z.literal(true).optional(),
  /** Set once the teacher has cleared `value`. The cell is kept so that a merge doesn't bring the value back. */
  isCleared: z.literal(true).optional(),
})

export const typedCellsSchema = z.object({
  format: z.literal(reportFormat),
  cells: z.array(typedCellSchema),
  columns: z.array(z.string()).optional(),
})

/** What a teacher typed into one cell of the gradebook. */
export type TypedCell = z.infer<typeof typedCellSchema>

/** The typed cells of a report. Two rows can turn out to be one learner, and then the cell that was typed last counts. */
export class TypedCells {
  readonly #byLearner = new Map<string, TypedCell[]>()
  #lastRevision = 0
  /** The gradebook's headings, if the teacher has added or moved any. */
  columns: string[]

  constructor(cells: TypedCell[], columns: string[] = []) {
    this.columns = columns
    for (const cell of cells) this.#add(cell)
  }

  get all(): TypedCell[] {
    return [...this.#byLearner.values()].flat().sort(compareRevisions)
  }

  /** The cells that count, oldest first. */
  list(learner: ClassLearner): TypedCell[] {
    return this.#listAll(learner).filter(({ isCleared }) => !isCleared)
  }

  /** The result may be a cleared cell. */
  find(learner: ClassLearner, kind: TypedCell['kind'], column: string): TypedCell | undefined {
    const cells = this.#listAll(learner).filter((cell) => cell.kind === kind && cell.column === column)
    return cells.findLast(({ isCleared }) => !isCleared) ?? cells.at(-1)
  }

  set({ ids }: ClassLearner, cell: Omit<TypedCell, 'learner' | 'revision'>): void {
    const isOther = ({ kind, column }: TypedCell): boolean => kind !== cell.kind || column !== cell.column
    for (const id of ids) this.#byLearner.set(id, this.#byLearner.get(id)?.filter(isOther) ?? [])
    this.#add({ ...cell, learner: ids[0] ?? '', revision: this.#lastRevision + 1 })
  }

  clear(learner: ClassLearner, kind: TypedCell['kind'], column: string): void {
    const cell = this.find(learner, kind, column)
    if (cell && !cell.isCleared) this.set(learner, { ...cell, isFromShard: undefined, isCleared: true })
  }

  #listAll({ ids }: ClassLearner): TypedCell[] {
    return ids.flatMap((id) => this.#byLearner.get(id) ?? []).sort(compareRevisions)
  }

  #add(cell: TypedCell): void {
    this.#byLearner.set(cell.learner, [...(this.#byLearner.get(cell.learner) ?? []), cell])
    this.#lastRevision = Math.max(this.#lastRevision, cell.revision)
  }
}

const compareRevisions = (a: TypedCell, b: TypedCell): number => a.revision - b.revision
