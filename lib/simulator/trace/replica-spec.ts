/**
 * A task's replica model, as the plain data that travels in a plan. It affects neither the run nor its events.
 * `analysis/replicas/` has the rules of each kind. Add a new kind to its `models.ts`, and to `plan-schema.ts`.
 */
export type ReplicaSpec = ValueSetSpec | RemovableSetSpec | RegisterStoreSpec | CounterSpec | MembershipSpec

/** Values are written once and never removed, as in broadcast or a G-Set. */
export type ValueSetSpec = { kind: 'value-set'; workload: SetWorkload }

export type RemovableSetSpec = {
  kind: 'removable-set'
  workload: SetWorkload
  /** In a 2P-Set, a remove cancels every add of its element. In an OR-Set, it cancels the adds that it observed. */
  removeCancels: 'all' | 'observed'
  /** After this long without a partition, every node has observed an update. */
  convergeWithinMs: number
}

/** A register for each key. A run can switch a store with siblings to last-writer-wins, with `set_mode`. */
export type RegisterStoreSpec = { kind: 'register-store'; conflicts: 'last-writer-wins' | 'siblings' }

/** A number that must equal the sum of the deltas that clients added. */
export type CounterSpec = { kind: 'counter' }

/** The limits say how soon every list must reflect a crash, and a restart. */
export type MembershipSpec = { kind: 'membership'; dropWithinMs: number; rejoinWithinMs: number }

/** The request types and field names of a task that replicates a set. */
export type SetWorkload = {
  writeType: string
  /** The field of a write or remove request that holds the value. */
  valueField: string
  readType: string
  /** The field of a read reply that holds the values. */
  valuesField: string
  /** A bulk write: its request type, and the fields that hold added and removed values. */
  merge?: { writeType: string; valuesField: string; tombstonesField?: string }
  removeType?: string
}
