package main

import (
	"context"
	"strings"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

type messageTailCmd struct {
	requestFlags
	Conversation string  `arg:"" help:"The conversation's id."`
	As           *string `help:"Read as this user. Default: as the app, with its master key." placeholder:"USER"`
	Since        uint64  `help:"Start at this sequence number, as shown by \"message list\". Without it or --from, only new messages are shown." placeholder:"NUMBER"`
	From         int64   `help:"Start after this offset of the conversation's log, as printed by --json. 0: from the beginning. Joins, leaves and changes have offsets too, so an offset is not a sequence number." default:"-1" placeholder:"OFFSET"`
	Messages     int     `help:"Exit after this many messages. 0: never." default:"0"`
	JSON         bool    `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (messageTailCmd) Help() string {
	return `Reconnects after a lost connection without missing a message. Joins and leaves are reported on standard error.

Examples:
  quorate message tail --as jerry 6565a1b20000c3d4e5f60718
  quorate message tail --as jerry 6565a1b20000c3d4e5f60718 --since 181 --json`
}

// Run prints the conversation's messages as they arrive.
func (c *messageTailCmd) Run(ctx context.Context, e *env) error {
	if c.From >= 0 && c.Since > 0 {
		return misused("--since and --from both set the starting point: use only one")
	}
	q, err := c.dial(ctx, e, c.As)
	if err != nil {
		return err
	}
	defer func() { _ = q.Close() }()
	sub, err := c.subscribe(ctx, e, q.Conversation(wire.ConversationID(c.Conversation)))
	if err != nil {
		return conversationError("follow", c.Conversation, err)
	}
	defer sub.Close()
	e.say("following %s; press Ctrl-C to stop", c.Conversation)
	for shown := 0; c.Messages == 0 || shown < c.Messages; {
		entry, err := sub.Next(ctx)
		if ctx.Err() != nil {
			return errInterrupted
		}
		if err != nil {
			return err
		}
		if entry.Message == nil {
			if !c.JSON {
				e.sayEntry(&entry)
			}
			continue
		}
		shown++
		if err := e.printMessage(*entry.Message, c.JSON); err != nil {
			return err
		}
	}
	return nil
}

func (c *messageTailCmd) subscribe(ctx context.Context, e *env, conv *client.Conversation) (*client.Subscription, error) {
	ctx, cancel := c.withTimeout(ctx, e)
	defer cancel()
	from := client.FromEnd
	switch {
	case c.From >= 0:
		from = wire.Offset(c.From)
	case c.Since > 0:
		page, err := conv.History(ctx, client.Range{FromSeq: wire.Seq(c.Since), OldestFirst: true, Limit: 1, Strong: true})
		if err != nil {
			return nil, err
		}
		if len(page.Messages) > 0 { // otherwise that message does not exist yet, so start at the end
			from = page.Messages[0].Offset - 1
		}
	}
	return conv.Subscribe(ctx, from)
}

// sayEntry prints an entry of the conversation's log that is not a message: a member's join or leave, or the
// conversation's deletion. It prints to stderr.
func (e *env) sayEntry(entry *client.Entry) {
	users := make([]string, len(entry.Users))
	for i, u := range entry.Users {
		users[i] = oneLine(string(u))
	}
	who := strings.Join(users, ", ")
	switch entry.Kind {
	case client.EntryMembersAdded:
		e.say("-- %s joined", who)
	case client.EntryMembersRemoved:
		e.say("-- %s left", who)
	case client.EntryDestroyed:
		e.say("-- the conversation is gone")
	default:
	}
}
