/**
 * The LAN defaults of github.com/hashicorp/memberlist: GossipNodes, GossipInterval and RetransmitMult from
 * `DefaultLANConfig` in config.go, and `retransmitLimit` in util.go.
 */
export function getMemberlistDefaults(nodes: number) {
  return { fanout: Math.min(3, nodes - 1), intervalMs: 200, maxSends: 4 * getRetransmitScale(nodes) }
}

/** memberlist has no setting for the send limit, which is always RetransmitMult times this number. */
export const getRetransmitScale = (nodes: number) => Math.ceil(Math.log10(nodes + 1))
