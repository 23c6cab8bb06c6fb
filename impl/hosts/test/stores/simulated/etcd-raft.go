// Simulates failovers of etcd's raft as failovers.ts does those of the hosts, and prints their times as JSON.
// The arguments are the runs, the latency in milliseconds, the number of processes, and how many of them stop.
// The settings are etcd's defaults: ticks of 100 ms, a timeout of 10 ticks, pre-votes and the check of the quorum.
package main

import (
	"encoding/json"
	"io"
	"log"
	"math"
	"math/rand"
	"os"
	"sort"
	"strconv"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

const tickMs, diskMs = 100, 5

type process struct {
	node    *raft.RawNode
	storage *raft.MemoryStorage
	isDown  bool
}

type event struct {
	at   float64
	to   *process
	mail *raftpb.Message // nil for a tick
}

type cluster struct {
	now, latencyMs float64
	processes      []*process
	agenda         []event
}

func (c *cluster) plan(e event) {
	i := sort.Search(len(c.agenda), func(i int) bool { return c.agenda[i].at > e.at })
	c.agenda = append(c.agenda, e)
	copy(c.agenda[i+1:], c.agenda[i:])
	c.agenda[i] = e
}

func (c *cluster) step() {
	e := c.agenda[0]
	c.agenda, c.now = c.agenda[1:], e.at
	p := e.to
	if p.isDown {
		return
	}
	if e.mail == nil {
		p.node.Tick()
		c.plan(event{c.now + tickMs, p, nil})
	} else {
		p.node.Step(*e.mail)
	}
	for p.node.HasReady() {
		ready, sent := p.node.Ready(), c.now
		if ready.MustSync {
			sent += diskMs
		}
		p.storage.Append(ready.Entries)
		for i, message := range ready.Messages {
			c.plan(event{sent + c.latencyMs*(15+2*rand.Float64())/16, c.processes[message.To-1], &ready.Messages[i]})
		}
		p.node.Advance(ready)
	}
}

func (c *cluster) elect() *process {
	for ; ; c.step() {
		for _, p := range c.processes {
			if !p.isDown && p.node.BasicStatus().RaftState == raft.StateLeader {
				return p
			}
		}
	}
}

func measure(latencyMs float64, size, down int) float64 {
	c := &cluster{latencyMs: latencyMs}
	var voters []uint64
	for id := 1; id <= size; id++ {
		voters = append(voters, uint64(id))
	}
	for _, id := range voters {
		storage := raft.NewMemoryStorage()
		storage.ApplySnapshot(raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: raftpb.ConfState{Voters: voters}}})
		node, err := raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, PreVote: true, CheckQuorum: true, Storage: storage,
			MaxSizePerMsg: math.MaxUint32, MaxInflightMsgs: 256, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		})
		if err != nil {
			log.Fatal(err)
		}
		p := &process{node: node, storage: storage}
		c.processes = append(c.processes, p)
		c.plan(event{tickMs * rand.Float64(), p, nil})
	}
	c.elect()
	crashAt := c.now + 1000 + tickMs*rand.Float64()
	for c.agenda[0].at < crashAt {
		c.step()
	}
	c.elect().isDown = true
	crashAt = math.Max(crashAt, c.now)
	for _, i := range rand.Perm(size) {
		if down > 1 && !c.processes[i].isDown {
			c.processes[i].isDown, down = true, down-1
		}
	}
	c.elect()
	return c.now - crashAt
}

func main() {
	var given [4]float64
	for i := range given {
		given[i], _ = strconv.ParseFloat(os.Args[i+1], 64)
	}
	times := make([]float64, int(given[0]))
	for i := range times {
		times[i] = measure(given[1], int(given[2]), int(given[3]))
	}
	json.NewEncoder(os.Stdout).Encode(times)
}
