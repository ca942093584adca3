// A Merkle tree. Two nodes compare digests from the root down, and send only
// the keys under the leaves that differ. A node remembers nothing about its
// peers, so the next round repairs a lost message and a restart alike.
//
// This assumes that each entry fits in a packet, and that a node's clock isn't
// behind when it restarts. A write is lost if its node crashes before any peer
// has fetched it. A leaf is sent whole, so a larger store needs a deeper tree.
package main

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// A bucket holds the keys whose hashes start with its name. The root is "", one
// of its 16 children is "a", and one of the 256 leaves is "a7".
const (
	root      = ""
	leafDepth = 2
	hexDigits = "0123456789abcdef"
)

const (
	gossipInterval = 100 * time.Millisecond
	maxPacketBytes = 1400
	headerBytes    = 120 // room for src, dest, type and punctuation
	epsilonSeconds = 1e-6
)

type entry struct {
	Key   string          `json:"key"`
	Value json.RawMessage `json:"value"`
	TS    float64         `json:"ts"`
	Node  string          `json:"node"`
}

// The higher timestamp wins, and then the higher node ID.
func (e entry) beats(other entry) bool {
	if e.TS != other.TS {
		return e.TS > other.TS
	}
	return e.Node > other.Node
}

// bucketDigest is a bucket's name and its digest. An array takes fewer bytes in
// a message than a struct.
type bucketDigest [2]string

type compare struct {
	maelstrom.MessageBody
	Digests []bucketDigest `json:"digests"`
}

type repair struct {
	maelstrom.MessageBody
	Entries []entry `json:"entries"`
}

// tree is a store with a digest for each bucket. It isn't safe for concurrent
// use, even to get a digest, which fills the cache.
type tree struct {
	entries  map[string]entry    // the winning entry for each key
	leafKeys map[string][]string // sorted, so that equal leaves hash alike
	digests  map[string]string   // cached until an entry in the bucket changes
}

func newTree() *tree {
	return &tree{
		entries:  map[string]entry{},
		leafKeys: map[string][]string{},
		digests:  map[string]string{},
	}
}

func (t *tree) merge(e entry) {
	if current, ok := t.entries[e.Key]; ok && !e.beats(current) {
		return
	}
	t.entries[e.Key] = e

	leaf := hash([]byte(e.Key))[:leafDepth]
	if i, found := slices.BinarySearch(t.leafKeys[leaf], e.Key); !found {
		t.leafKeys[leaf] = slices.Insert(t.leafKeys[leaf], i, e.Key)
	}
	for depth := range leafDepth + 1 {
		delete(t.digests, leaf[:depth])
	}
}

func (t *tree) digest(bucket string) string {
	if cached, ok := t.digests[bucket]; ok {
		return cached
	}
	var contents []byte
	if len(bucket) == leafDepth {
		// A key, a timestamp and a node identify a write, without its value.
		for _, key := range t.leafKeys[bucket] {
			e := t.entries[key]
			contents = fmt.Appendf(contents, "%q %v %q\n", e.Key, e.TS, e.Node)
		}
	} else {
		for _, digit := range hexDigits {
			contents = append(contents, t.digest(bucket+string(digit))...)
		}
	}
	t.digests[bucket] = hash(contents)
	return t.digests[bucket]
}

// diff looks inside each bucket whose digest differs from the peer's. It returns
// the entries of a leaf, and the children's digests of any other bucket.
func (t *tree) diff(theirs []bucketDigest) ([]bucketDigest, []entry) {
	var children []bucketDigest
	var entries []entry
	for _, pair := range theirs {
		bucket, theirDigest := pair[0], pair[1]
		if t.digest(bucket) == theirDigest {
			continue
		}
		if len(bucket) == leafDepth {
			for _, key := range t.leafKeys[bucket] {
				entries = append(entries, t.entries[key])
			}
			continue
		}
		for _, digit := range hexDigits {
			child := bucket + string(digit)
			children = append(children, bucketDigest{child, t.digest(child)})
		}
	}
	return children, entries
}

type server struct {
	node *maelstrom.Node

	mu   sync.Mutex // guards tree
	tree *tree
}

func main() {
	n := maelstrom.NewNode()
	s := &server{node: n, tree: newTree()}
	n.Handle("init", s.handleInit)
	n.Handle("write", s.handleWrite)
	n.Handle("kv_read", s.handleKVRead)
	n.Handle("compare", s.handleCompare)
	n.Handle("repair", s.handleRepair)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

func (s *server) handleInit(msg maelstrom.Message) error {
	go func() {
		for range time.Tick(gossipInterval) {
			s.startExchange()
		}
	}()
	return nil
}

func (s *server) handleWrite(msg maelstrom.Message) error {
	var req struct {
		Key   string          `json:"key"`
		Value json.RawMessage `json:"value"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	now := float64(time.Now().UnixMilli()) / 1000
	s.mu.Lock()
	ts := max(now, s.tree.entries[req.Key].TS+epsilonSeconds)
	s.tree.merge(entry{Key: req.Key, Value: req.Value, TS: ts, Node: s.node.ID()})
	s.mu.Unlock()
	return s.node.Reply(msg, map[string]any{"type": "write_ok", "ts": ts})
}

func (s *server) handleKVRead(msg maelstrom.Message) error {
	var req struct {
		Key string `json:"key"`
	}
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}

	s.mu.Lock()
	e, ok := s.tree.entries[req.Key]
	s.mu.Unlock()
	if !ok {
		return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist,
			"Key not found: "+req.Key)
	}
	return s.node.Reply(msg, map[string]any{
		"type":  "kv_read_ok",
		"key":   req.Key,
		"value": e.Value,
		"ts":    e.TS,
	})
}

// startExchange sends the root's digest to a random peer.
func (s *server) startExchange() {
	s.mu.Lock()
	digests := []bucketDigest{{root, s.tree.digest(root)}}
	s.mu.Unlock()

	for _, peer := range s.pickPeers(1) {
		s.send(peer, compare{Type: "compare", Digests: digests})
	}
}

// The two nodes take turns, one level at a time. Entries flow only one way in
// an exchange, which is enough because every node starts exchanges.
func (s *server) handleCompare(msg maelstrom.Message) error {
	var req compare
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	children, entries := s.tree.diff(req.Digests)
	s.mu.Unlock()

	for _, packet := range splitIntoPackets(children) {
		s.send(msg.Src, compare{Type: "compare", Digests: packet})
	}
	for _, packet := range splitIntoPackets(entries) {
		s.send(msg.Src, repair{Type: "repair", Entries: packet})
	}
	return nil
}

func (s *server) handleRepair(msg maelstrom.Message) error {
	var req repair
	if err := json.Unmarshal(msg.Body, &req); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, e := range req.Entries {
		s.tree.merge(e)
	}
	return nil
}

// send only logs an error, because a later round repairs whatever it missed.
func (s *server) send(peer string, body any) {
	if err := s.node.Send(peer, body); err != nil {
		log.Printf("send to %s: %v", peer, err)
	}
}

// pickPeers picks count different peers at random, or all of them if there are
// fewer.
func (s *server) pickPeers(count int) []string {
	var peers []string
	ids := s.node.NodeIDs()
	for _, i := range rand.Perm(len(ids)) {
		if ids[i] != s.node.ID() && len(peers) < count {
			peers = append(peers, ids[i])
		}
	}
	return peers
}

// splitIntoPackets groups the items so that each group fits in one message.
func splitIntoPackets[Item any](items []Item) [][]Item {
	var packets [][]Item
	room := 0
	for _, item := range items {
		encoded, err := json.Marshal(item)
		if err != nil {
			log.Printf("skipping an item: %v", err)
			continue
		}
		size := len(encoded) + len(",")
		if size > room {
			packets = append(packets, nil)
			room = maxPacketBytes - headerBytes
		}
		last := len(packets) - 1
		packets[last] = append(packets[last], item)
		room -= size
	}
	return packets
}

// hash returns the first 64 bits of SHA-256, in hex.
func hash(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}
