package main

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/node/offline"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

type storeCmd struct {
	Show     storeShowCmd     `cmd:"" help:"Say what the directory holds: cluster, shards, how far each is."`
	Messages storeMessagesCmd `cmd:"" help:"List the messages of a conversation that it holds."`
	Trust    storeTrustCmd    `cmd:"" help:"Put a replica that differs from others back into service."`
}

type storeShowCmd struct {
	Dir  string `arg:"" help:"What the node's configuration calls dir." type:"existingdir"`
	JSON bool   `name:"json" help:"Print JSON."`
}

// Help is what --help adds.
func (storeShowCmd) Help() string {
	return "The node must not run. Nothing is written to the directory.\n\nBEYOND is how many entries the raft log has that the state on the disk has not: after a crash they are applied at the next start. The last of them may never have been committed."
}

// Run shows the directory.
func (c *storeShowCmd) Run(e *env) error {
	s, err := offline.Open(c.Dir)
	if err != nil {
		return err
	}
	found, err := s.Contents()
	if err = errors.Join(err, s.Close()); err != nil {
		return err
	}
	if c.JSON {
		return e.printJSON(found)
	}
	return e.printContents(&found)
}

func (e *env) printContents(c *offline.Contents) error {
	w := tabwriter.NewWriter(e.stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "cluster %s of nodes %s, apps %s\n", orDash(c.Cluster), orDash(joined(c.Nodes)), orDash(joined(c.Apps)))
	if c.Store != "" {
		fmt.Fprintf(w, "store %s of node %s, generation %d\n", c.Store, c.Node, c.Generation)
	}
	fmt.Fprintln(w, "\nSHARD\tSLOTS\tTERM\tSTATE AT\tLOG\tLAST TERM\tBEYOND")
	for i := range c.Shards {
		s := &c.Shards[i]
		log := "-"
		if s.LogLast > 0 {
			log = fmt.Sprintf("%d-%d", s.LogFirst, s.LogLast)
		}
		fmt.Fprintf(w, "%d\t%d-%d\t%d\t%d\t%s\t%d\t%d\n", s.ID, s.First, s.Last, s.Term, s.Applied, log, s.LogTerm, s.Beyond)
	}
	for i := range c.Shards {
		if d := c.Shards[i].Differs; d != nil && !d.Trusted {
			fmt.Fprintf(w, "\nshard %d is out of service: its replica here %v\n", c.Shards[i].ID, d)
		}
	}
	return w.Flush()
}

func joined[T ~string](names []T) string {
	texts := make([]string, len(names))
	for i, n := range names {
		texts[i] = string(n)
	}
	return strings.Join(texts, ", ")
}

type storeMessagesCmd struct {
	Dir          string `arg:"" help:"What the node's configuration calls dir." type:"existingdir"`
	Conversation string `arg:"" help:"The conversation."`
	App          string `help:"Whose conversation it is; without, all apps are looked through."`
	JSON         bool   `name:"json" help:"Print JSON."`
}

// Help is what --help adds.
func (storeMessagesCmd) Help() string {
	return "The node must not run. Nothing is written to the directory. All messages are listed, oldest first, as this node has them, whatever the others say."
}

// Run lists the messages.
func (c *storeMessagesCmd) Run(e *env) (err error) {
	s, err := offline.Open(c.Dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	h, err := s.History(wire.AppID(c.App), wire.ConversationID(c.Conversation))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	for {
		page, err := h.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		for _, m := range page {
			if err := e.printMessage(storedMessage(c.Conversation, m), c.JSON); err != nil {
				return err
			}
		}
	}
	if h.Last > h.Flushed {
		e.say("those after %d are from the end of the raft log: the last of them may never have been committed", h.Flushed)
	}
	return nil
}

func storedMessage(conversation string, m *state.Message) client.Message {
	out := client.Message{
		ID: m.ID, Seq: m.Seq, Offset: m.Offset, Conversation: wire.ConversationID(conversation), From: m.From,
		Time: time.UnixMilli(m.Sent()), Body: m.Body, ContentType: state.ShownType(m.ContentType), Recalled: m.Recalled,
	}
	if m.Edited > 0 {
		out.Edited = time.UnixMilli(m.Edited)
	}
	return out
}

type storeTrustCmd struct {
	Dir   string       `arg:"" help:"What the node's configuration calls dir." type:"existingdir"`
	Shard wire.ShardID `arg:"" help:"The shard."`
}

// Help is what --help adds.
func (storeTrustCmd) Help() string {
	return "For when two replicas differ, nobody can tell which is right, and you have found out with \"quorate store messages\": trust the right one, and let the other node get everything anew. The node must not run; it serves the shard again from its next start on."
}

// Run trusts the replica.
func (c *storeTrustCmd) Run(e *env) error {
	if err := offline.Trust(c.Dir, c.Shard); err != nil {
		return err
	}
	e.say("the replica of shard %d is in service again when the node starts", c.Shard)
	return nil
}
