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
  /** The learner's attempt files when we first read the cell. Any other attempt is a later one. */
  attempts: z.array(z.string()),
  /** Orders the cells by when we read them. */
  revision: z.int(),
  /** Set if the cell was typed into a shard's gradebook, which can then still change it. */
  isFromShard: z.literal(true).optional(),
})

export const typedCellsSchema = z.object({ format: z.literal(reportFormat), cells: z.array(typedCellSchema) })

/** What a teacher typed into one cell of the gradebook. */
export type TypedCell = z.infer<typeof typedCellSchema>

/** The typed cells of a report. Two rows can turn out to be one learner, and then the cell that was typed last counts. */
export class TypedCells {
  readonly #byLearner = new Map<string, TypedCell[]>()
  #lastRevision = 0

  constructor(cells: TypedCell[]) {
    for (const cell of cells) this.#add(cell)
  }

  get all(): TypedCell[] {
    return [...this.#byLearner.values()].flat().sort(compareRevisions)
  }

  /** Oldest first. */
  list({ ids }: ClassLearner): TypedCell[] {
    return ids.flatMap((id) => this.#byLearner.get(id) ?? []).sort(compareRevisions)
  }

  find(learner: ClassLearner, kind: TypedCell['kind'], column: string): TypedCell | undefined {
    return this.list(learner).findLast((cell) => cell.kind === kind && cell.column === column)
  }

  set(learner: ClassLearner, cell: Omit<TypedCell, 'learner' | 'revision'>): void {
    this.delete(learner, cell.kind, cell.column)
    this.#add({ ...cell, learner: learner.ids[0] ?? '', revision: this.#lastRevision + 1 })
  }

  delete({ ids }: ClassLearner, kind: TypedCell['kind'], column: string): void {
    for (const id of ids) {
      const others = this.#byLearner.get(id)?.filter((cell) => cell.kind !== kind || cell.column !== column)
      if (others) this.#byLearner.set(id, others)
    }
  }

  #add(cell: TypedCell): void {
    this.#byLearner.set(cell.learner, [...(this.#byLearner.get(cell.learner) ?? []), cell])
    this.#lastRevision = Math.max(this.#lastRevision, cell.revision)
  }
}

const compareRevisions = (a: TypedCell, b: TypedCell): number => a.revision - b.revision
