// Generated from each grader's `contract` and `replySchemas`. Don't edit it; run `npm run update`.
// biome-ignore-all format: generated
// biome-ignore-all lint/suspicious/noExplicitAny: the learner chooses how to type arbitrary JSON

import 'gossip-workbench'

declare module 'gossip-workbench' {
  interface TaskMessages {
    /** Echo What You Are Sent */
    '0.1': {
      echo: { request: { echo: any }; reply: { type: 'echo_ok'; echo: any } }
    }
    /** Implement Basic Broadcast to All Nodes */
    '1.1': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
    }
    /** Build Flat Tree Topology Gossip */
    '1.2': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
    }
    /** Implement Peer-to-Peer Gossip with Random Neighbors */
    '1.3': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
    }
    /** Add Message Batching to Reduce Network Overhead */
    '1.4': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      configure: { request: { max_batch: number; max_delay_ms: number }; reply: { type: 'configure_ok' } }
    }
    /** Handle Network Partition Healing and Resynchronization */
    '1.5': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
    }
    /** Implement Gossip Fanout with Random Peer Selection */
    '2.1': {
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      configure: { request: { fanout: number }; reply: { type: 'configure_ok' } }
    }
    /** Calculate Minimum Fanout for Reliable Delivery */
    '2.2': {
      calc_fanout: { request: { nodes: number; target_prob: number; rounds: number; model?: string }; reply: { type: 'calc_fanout_ok'; min_fanout: number; miss_prob: number } }
      simulate_gossip: { request: { nodes: number; fanout: number; rounds: number; trials: number }; reply: { type: 'simulate_gossip_ok'; delivery_rate: number; avg_rounds_to_all: number | null } }
      find_fanout: { request: { nodes: number; rounds: number }; reply: { type: 'find_fanout_ok'; min_fanout: number } }
    }
    /** Add Periodic Gossip Rounds on a Timer */
    '2.3': {
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      configure: { request: { fanout: number; gossip_interval_ms: number }; reply: { type: 'configure_ok' } }
    }
    /** Implement Anti-Entropy with Digest Comparison */
    '2.4': {
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      digest: { request: object; reply: { type: 'digest_ok'; digest: any } }
    }
    /** Tune Gossip Parameters for Maelstrom Broadcast */
    '2.5': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      configure: { request: { fanout: number; gossip_interval_ms: number }; reply: { type: 'configure_ok' } }
      gossip_stats: { request: object; reply: { type: 'gossip_stats_ok'; broadcasts_received: number; gossip_messages_sent: number; messages_per_op: number; unique_messages: number } }
    }
    /** Implement Tree-Based Broadcast Overlay */
    '3.1': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      tree_info: { request: object; reply: { type: 'tree_info_ok'; neighbors: string[] } }
    }
    /** Handle Tree Node Failure with Direct Fallback */
    '3.2': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      tree_info: { request: object; reply: { type: 'tree_info_ok'; neighbors: string[] } }
    }
    /** Implement Hybrid Tree and Gossip Broadcast */
    '3.3': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
    }
    /** Simulate Network Partition and Healing */
    '3.4': {
      topology: { request: { topology: { [node: string]: string[] } }; reply: { type: 'topology_ok' } }
      broadcast: { request: { message: number | string }; reply: { type: 'broadcast_ok' } }
      read: { request: object; reply: { type: 'read_ok'; messages: (number | string)[] } }
      partition: { request: { blocked: string[] }; reply: { type: 'partition_ok' } }
      heal: { request: object; reply: { type: 'heal_ok' } }
    }
    /** Implement Grow-Only Set (G-Set) with Gossip */
    '4.1': {
      add: { request: { element: number | string }; reply: { type: 'add_ok' } }
      merge: { request: { elements: (number | string)[] }; reply: { type: 'merge_ok' } }
      read: { request: object; reply: { type: 'read_ok'; elements: (number | string)[] } }
    }
    /** Implement Two-Phase Set (2P-Set) */
    '4.2': {
      add: { request: { element: number | string }; reply: { type: 'add_ok' } }
      remove: { request: { element: number | string }; reply: { type: 'remove_ok' } }
      merge: { request: { add_set: (number | string)[]; remove_set: (number | string)[] }; reply: { type: 'merge_ok' } }
      read: { request: object; reply: { type: 'read_ok'; elements: (number | string)[] } }
    }
    /** Implement Last-Writer-Wins Key-Value Store */
    '4.3': {
      write: { request: { key: string; value: any }; reply: { type: 'write_ok'; ts: number } }
      kv_read: { request: { key: string }; reply: { type: 'kv_read_ok'; key: string; value: any; ts: number } }
      kv_merge: { request: { entries: { [key: string]: any } }; reply: { type: 'kv_merge_ok' } }
    }
    /** Demonstrate LWW Data Loss with Version Vectors */
    '4.4': {
      set_mode: { request: { mode: string }; reply: { type: 'set_mode_ok' } }
      vv_write: { request: { key: string; value: any; context: { [key: string]: any } }; reply: { type: 'vv_write_ok'; vc: { [key: string]: unknown } } }
      vv_read: { request: { key: string }; reply: { type: 'vv_read_ok'; values: { value: any; vc: any }[]; context?: { [key: string]: unknown } } }
    }
    /** Benchmark Gossip KV Store Performance */
    '4.5': {
      bench_write: { request: { key: string; value: any }; reply: { type: 'bench_write_ok' } }
      bench_read: { request: { key: string }; reply: { type: 'bench_read_ok'; value: any } }
      bench_report: { request: object; reply: { type: 'bench_report_ok'; total_writes: number; total_gossip_msgs: number; msgs_per_write: number; keys_stored: number; convergence_ms?: any; lag_ms?: number } }
    }
    /** Implement SWIM Membership */
    '5.1': {
      members: { request: object; reply: { type: 'members_ok'; members: { node: any; state: any; incarnation: any }[] } }
    }
    /** Implement a Phi Accrual Failure Detector */
    '5.2': {
      suspicion: { request: { threshold: number; model?: string }; reply: { type: 'suspicion_ok'; phi: { [key: string]: unknown }; suspects: string[] } }
    }
    /** Implement an Observed-Remove Set (OR-Set) */
    '5.3': {
      add: { request: { element: number | string }; reply: { type: 'add_ok' } }
      remove: { request: { element: number | string }; reply: { type: 'remove_ok' } }
      read: { request: object; reply: { type: 'read_ok'; elements: (number | string)[] } }
    }
    /** Implement a Bounded Counter with Escrow */
    '5.4': {
      open: { request: { seats: number }; reply: { type: 'open_ok' } }
      buy: { request: object; reply: { type: 'buy_ok' } }
      left: { request: object; reply: { type: 'left_ok'; left: number } }
    }
    /** Implement a PN-Counter */
    '5.5': {
      add: { request: { delta: number }; reply: { type: 'add_ok' } }
      read: { request: object; reply: { type: 'read_ok'; value: number } }
    }
    /** Replicate a Store in 1,400-Byte Packets */
    '5.6': {
      write: { request: { key: string; value: any }; reply: { type: 'write_ok'; ts: number } }
      kv_read: { request: { key: string }; reply: { type: 'kv_read_ok'; key: string; value: any; ts: number } }
    }
  }
}
