// `#mistakes`, an entry point for exercises: the mistakes that several tasks share.

export { divisionByZero } from '../../rules/mistakes/division-by-zero.ts'
export { echoesToSender } from '../../rules/mistakes/echoes-to-sender.ts'
export { evictsPeers } from '../../rules/mistakes/evicts-peers.ts'
export { fireAndForget, hasResent } from '../../rules/mistakes/fire-and-forget.ts'
export { fixedPeers } from '../../rules/mistakes/fixed-peers.ts'
export { missingReply } from '../../rules/mistakes/missing-reply.ts'
export { neverForwards } from '../../rules/mistakes/never-forwards.ts'
export { noDedup } from '../../rules/mistakes/no-dedup.ts'
export { noTimer } from '../../rules/mistakes/no-timer.ts'
export { sendsToSelf } from '../../rules/mistakes/sends-to-self.ts'
export { sequentialRpcs } from '../../rules/mistakes/sequential-rpcs.ts'
export { stalledSender } from '../../rules/mistakes/stalled-sender.ts'
