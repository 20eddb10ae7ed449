package main

import (
	"context"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

type messageListCmd struct {
	requestFlags
	Conversation string  `arg:"" help:"The conversation's id."`
	As           *string `help:"Read as this user. Default: as the app, with its master key." placeholder:"USER"`
	Limit        int     `help:"Number of messages, counting back from the newest. 0: all." default:"20"`
	Before       uint64  `help:"Only messages before this sequence number, for the previous page." placeholder:"NUMBER"`
	JSON         bool    `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (messageListCmd) Help() string {
	return `Each line has the message's sequence number, its time in your time zone, the sender and the text.

Examples:
  quorate message list --as tom 6565a1b20000c3d4e5f60718
  quorate message list --as tom 6565a1b20000c3d4e5f60718 --before 181 --limit 100`
}

// Run lists the messages.
func (c *messageListCmd) Run(ctx context.Context, e *env) error {
	if c.Limit < 0 {
		return misused("--limit must be 0 or more")
	}
	q, err := c.dial(ctx, e, c.As)
	if err != nil {
		return err
	}
	defer func() { _ = q.Close() }()
	conv := q.Conversation(wire.ConversationID(c.Conversation))
	first, older, err := c.findStart(ctx, e, conv)
	if err != nil {
		return err
	}
	for left, from := c.Limit, first; ; {
		r := client.Range{FromSeq: from, OldestFirst: true, Limit: wire.MaxPageEntries, Strong: true}
		page, err := c.page(ctx, e, conv, r)
		if err != nil {
			return err
		}
		for _, m := range page.Messages {
			if c.Limit > 0 && left == 0 || c.Before > 0 && uint64(m.Seq) >= c.Before {
				page.More = false
				break
			}
			left--
			if err := e.printMessage(m, c.JSON); err != nil {
				return err
			}
		}
		if !page.More {
			break
		}
		from = page.Next
	}
	if older && !c.JSON {
		e.say("for older messages, add --before %d", first)
	}
	return nil
}

// page reads one page of history. The timeout applies to each page, not to the whole listing.
func (c *messageListCmd) page(ctx context.Context, e *env, conv *client.Conversation, r client.Range) (*client.Page, error) {
	ctx, cancel := c.withTimeout(ctx, e)
	defer cancel()
	page, err := conv.History(ctx, r)
	if err != nil {
		return nil, conversationError("read the history of", c.Conversation, err)
	}
	return page, nil
}

// findStart returns the sequence number at which the listing starts, and whether older messages exist. It reads the
// history backward to find that number. Subtracting --limit from the newest number would not work, because some
// messages may be hidden from the reader.
func (c *messageListCmd) findStart(ctx context.Context, e *env, conv *client.Conversation) (from wire.Seq, older bool, err error) {
	if c.Limit == 0 || c.Before == 1 {
		return 1, false, nil
	}
	if c.Before > 0 {
		from = wire.Seq(c.Before - 1)
	}
	for left := c.Limit; ; {
		page, err := c.page(ctx, e, conv, client.Range{FromSeq: from, Limit: min(left, wire.MaxPageEntries), Strong: true})
		if err != nil {
			return 0, false, err
		}
		left -= len(page.Messages)
		if n := len(page.Messages); n > 0 {
			from = page.Messages[n-1].Seq
		}
		if left <= 0 || !page.More {
			return max(from, 1), page.More, nil
		}
		from = page.Next
	}
}
