package quorum_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/quorate/quorate/internal/quorum"
	"github.com/quorate/quorate/wire"
)

type replicas = map[wire.NodeID]quorum.Replica

func at(applied uint64) quorum.Replica { return quorum.Replica{Applied: applied, Votes: true} }

func shard(leader wire.NodeID, voters string, reported replicas) quorum.Group {
	g := quorum.Group{Name: "shard 1", Leader: leader, Replicas: reported}
	for _, id := range voters {
		g.Voters = append(g.Voters, wire.NodeID(id))
	}
	return g
}

func TestCheck(t *testing.T) {
	type samples = []quorum.Group
	cut := func(peer, via wire.NodeID) quorum.Replica {
		return quorum.Replica{Applied: 9, Votes: true, Cut: map[wire.NodeID]wire.NodeID{peer: via}}
	}
	stop := quorum.Without("a")
	alone := quorum.CaughtUp("a", func(wire.NodeID) bool { return false })
	linked := quorum.CaughtUp("a", func(wire.NodeID) bool { return true })
	split := shard("a", "abc", replicas{"a": at(20), "b": at(20), "c": at(9)})
	split.Since = 1
	for name, c := range map[string]struct {
		rule    quorum.Rule
		samples samples // the last one repeats
		want    string
	}{
		"all equal":         {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": at(9)})}, ""},
		"another lags":      {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": at(2)})}, "c has a lag of 7"},
		"the node lags":     {stop, samples{shard("b", "abc", replicas{"a": at(2), "b": at(9), "c": at(9)})}, ""},
		"the node is down":  {stop, samples{shard("b", "abc", replicas{"b": at(9), "c": at(9)})}, ""},
		"another is down":   {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9)})}, "c does not respond"},
		"one of five down":  {stop, samples{shard("a", "abcde", replicas{"a": at(9), "b": at(9), "c": at(9), "d": at(9)})}, ""},
		"one of four down":  {stop, samples{shard("a", "abcd", replicas{"a": at(9), "b": at(9), "c": at(9)})}, "d does not respond"},
		"not its shard":     {stop, samples{shard("", "bcd", replicas{"b": at(9)})}, ""},
		"two voters":        {stop, samples{shard("a", "ab", replicas{"a": at(9), "b": at(9)})}, "fewer than three"},
		"an election":       {stop, samples{shard("", "abc", replicas{"a": at(9), "b": at(9), "c": at(9)})}, "has no leader"},
		"a new disk":        {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": {Applied: 9}})}, "c does not vote"},
		"a full disk":       {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": {Applied: 9, Votes: true, DiskFull: true}})}, "c is full"},
		"another diverged":  {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": {Applied: 9, Votes: true, Diverged: true}})}, "c has diverged"},
		"the node relays":   {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": cut("c", "a"), "c": cut("b", "a")})}, "cannot reach each other"},
		"another relays":    {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": cut("c", "d"), "c": cut("b", "d")})}, ""},
		"under load":        {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(8), "c": at(7)}), shard("a", "abc", replicas{"a": at(99), "b": at(98), "c": at(9)})}, ""},
		"gaining slowly":    {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": at(1)}), shard("a", "abc", replicas{"a": at(99), "b": at(99), "c": at(8)})}, "lag of 1"},
		"split in between":  {stop, samples{shard("a", "abc", replicas{"a": at(9), "b": at(9), "c": at(1)}), split}, "lag of 11"},
		"caught up":         {linked, samples{shard("b", "abc", replicas{"a": at(9), "b": at(9)})}, ""},
		"catching up":       {linked, samples{shard("b", "abc", replicas{"a": at(2), "b": at(9)})}, "a has a lag of 7"},
		"a slow leader":     {linked, samples{shard("", "abc", replicas{"a": at(2)})}, "no leader that responds"},
		"it responds later": {linked, samples{shard("", "abc", replicas{"a": at(2)}), shard("b", "abc", replicas{"a": at(3), "b": at(9)})}, "lag of 6"},
		"no quorum":         {alone, samples{shard("", "abc", replicas{"a": at(2)})}, ""},
		"it has diverged":   {linked, samples{shard("b", "abc", replicas{"a": {Diverged: true}, "b": at(9)})}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				taken := 0
				got, err := quorum.Check(t.Context(), func(context.Context) ([]quorum.Group, error) {
					taken++
					return samples{c.samples[min(taken, len(c.samples))-1]}, nil
				}, c.rule)
				if err != nil || (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
					t.Errorf("got %q, %v, want %q", got, err, c.want)
				}
			})
		})
	}
}
