package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

type messageSearchCmd struct {
	requestFlags
	Query        []string      `arg:"" optional:"" help:"Words or \"quoted phrases\", which are found anywhere in a text or a file name."`
	As           *string       `help:"Search as this user. Default: as the app, which needs --conversation." placeholder:"USER"`
	Conversation string        `help:"Only in this conversation. Default: in all of the user's." placeholder:"ID"`
	Any          bool          `help:"One of the words is enough."`
	From         []wire.UserID `help:"Only from these senders." placeholder:"USER"`
	Type         []string      `help:"Only these types: text, image, audio, video, file, location, merged or custom." enum:"text,image,audio,video,file,location,merged,custom" placeholder:"TYPE"`
	Since        string        `help:"Only from this day or time on, as 2026-05-31 or 2026-05-31T18:00:00Z." placeholder:"TIME"`
	Until        string        `help:"Only up to and including this day or time." placeholder:"TIME"`
	Limit        int           `help:"Number of messages. 0: all." default:"20"`
	JSON         bool          `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (messageSearchCmd) Help() string {
	return `Each line has the conversation, the message's sequence number, its time, the sender and the text. Days and times are in your time zone.

Examples:
  quorate message search --as tom green tea
  quorate message search --as tom '"green tea"' --from jerry --since 2026-05-01
  quorate message search --conversation 6565a1b20000c3d4e5f60718 --type image,video`
}

// Run searches messages, and prints the matches.
func (c *messageSearchCmd) Run(ctx context.Context, e *env) error {
	search, err := c.search()
	if err != nil {
		return err
	}
	q, err := c.dial(ctx, e, c.As)
	if err != nil {
		return err
	}
	defer func() { _ = q.Close() }()
	for found := 0; c.Limit == 0 || found < c.Limit; {
		if search.Limit = c.Limit - found; c.Limit == 0 {
			search.Limit = wire.MaxPageEntries
		}
		page, err := c.printPage(ctx, e, q, search)
		if err != nil {
			return err
		}
		if found, search.After = found+len(page.Items), page.Next; page.Next == "" {
			if found == 0 {
				e.say("no message matches")
			}
			return nil
		}
	}
	e.say("older messages may match too: raise --limit")
	return nil
}

// search builds the search request from the flags.
func (c *messageSearchCmd) search() (s client.MessageSearch, err error) {
	switch {
	case c.Limit < 0:
		return s, misused("--limit must be 0 or more")
	case c.As == nil && c.Conversation == "":
		return s, misused("say where to search, with --as USER or --conversation ID")
	case len(c.Query)+len(c.From)+len(c.Type) == 0:
		return s, misused("say what to search for: some words, --from or --type")
	}
	s = client.MessageSearch{Query: strings.Join(c.Query, " "), MatchAny: c.Any, Conversation: wire.ConversationID(c.Conversation), Senders: c.From}
	for _, name := range c.Type {
		s.Types = append(s.Types, client.MessageType(pb.MessageType_value["MESSAGE_TYPE_"+strings.ToUpper(name)]))
	}
	if s.Since, _, err = parseDayOrTime("--since", c.Since); err == nil {
		_, s.Until, err = parseDayOrTime("--until", c.Until)
	}
	return s, err
}

// parseDayOrTime parses a local day or an RFC 3339 time. For a day, it returns the first and last millisecond. For a
// time, both results are that time.
func parseDayOrTime(flag, text string) (first, last time.Time, _ error) {
	if day, err := time.ParseInLocation(time.DateOnly, text, time.Local); err == nil {
		return day, day.AddDate(0, 0, 1).Add(-time.Millisecond), nil
	}
	at, err := time.Parse(time.RFC3339, text)
	if err != nil && text != "" {
		return at, at, misused("%s must be a day such as 2026-05-31, or a time such as 2026-05-31T18:00:00Z", flag)
	}
	return at, at, nil
}

func (c *messageSearchCmd) printPage(ctx context.Context, e *env, q *client.Client, search client.MessageSearch) (client.Listed[client.Message], error) {
	ctx, cancel := c.withTimeout(ctx, e)
	page, err := q.Search().Messages(ctx, search)
	cancel()
	if err != nil && c.Conversation != "" {
		return page, conversationError("search", c.Conversation, err)
	}
	for _, m := range page.Items {
		if !c.JSON {
			_, _ = fmt.Fprintf(e.stdout, "%s  ", oneLine(string(m.Conversation))) // printMessage reports a write error
		}
		if err := e.printMessage(m, c.JSON); err != nil {
			return page, err
		}
	}
	return page, err
}
