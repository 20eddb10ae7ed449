package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// sendFile uploads the file, and sends it with the text.
func (c *messageSendCmd) sendFile(ctx context.Context, e *env, text string) error {
	info, err := os.Stat(*c.File) // check before opening the file, because Open would block on a named pipe
	switch {
	case c.Count != 1:
		return misused("a file belongs to one message: omit --count")
	case err != nil:
		return fmt.Errorf("--file: %w", err)
	case !info.Mode().IsRegular():
		return misused("--file: %s is not a regular file", *c.File)
	}
	file, err := os.Open(*c.File)
	if err != nil {
		return fmt.Errorf("--file: %w", err)
	}
	defer func() { _ = file.Close() }()
	q, err := (&requestFlags{c.connection, c.Timeout}).dial(ctx, e, &c.As)
	if err != nil {
		return err
	}
	defer func() { _ = q.Close() }()
	ctx, progress := watchTransfer(ctx, e, c.Timeout)
	defer progress.stop()
	conv, name := q.Conversation(wire.ConversationID(c.Conversation)), strings.ToValidUTF8(filepath.Base(*c.File), "_")
	element, err := conv.Upload(ctx, client.Upload{Name: name, Content: file, Size: info.Size(), Progress: progress.update})
	if err != nil {
		return conversationError("upload to", c.Conversation, err)
	}
	draft := client.Draft{Elements: []client.Element{element}}
	if text != "" {
		draft.Elements = append(draft.Elements, client.Element{Text: text})
	}
	sent, err := conv.Send(ctx, draft)
	s := &sendProgress{cmd: c, e: e, files: fileIDs(draft.Elements)}
	s.done(conv.ID(), text, sent, err)
	return s.firstErr
}

// fileIDs returns the ids of the uploaded files among a message's elements.
func fileIDs(elements []client.Element) (ids []string) {
	for _, e := range elements {
		if m := cmp.Or(e.Image, e.Audio, e.Video, e.File); m != nil && m.FileID != "" {
			ids = append(ids, m.FileID)
		}
	}
	return ids
}

type messageDownloadCmd struct {
	requestFlags
	Conversation string  `arg:"" help:"The conversation's id."`
	File         string  `arg:"" help:"The file's id, as \"message list\" shows it."`
	Path         string  `arg:"" help:"The file to create."`
	As           *string `help:"Read as this user. Default: as the app, with its master key." placeholder:"USER"`
}

// Help returns the extended text for --help.
func (messageDownloadCmd) Help() string {
	return `An existing file is never overwritten.

Examples:
  quorate message download --as tom 6565a1b20000c3d4e5f60718 9f86d081884c7d659a2feaa0c55ad015 cat.jpg`
}

// Run downloads the file.
func (c *messageDownloadCmd) Run(ctx context.Context, e *env) error {
	file, err := os.OpenFile(c.Path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return fmt.Errorf("create the file: %w", err)
	}
	if err := errors.Join(c.download(ctx, e, file), file.Close()); err != nil {
		return errors.Join(err, os.Remove(c.Path))
	}
	return nil
}

func (c *messageDownloadCmd) download(ctx context.Context, e *env, to io.Writer) error {
	q, err := c.dial(ctx, e, c.As)
	if err != nil {
		return err
	}
	defer func() { _ = q.Close() }()
	ctx, progress := watchTransfer(ctx, e, c.Timeout)
	defer progress.stop()
	if err := q.Conversation(wire.ConversationID(c.Conversation)).Download(ctx, c.File, io.MultiWriter(to, progress)); err != nil {
		return fmt.Errorf("download %s from %s: %w", c.File, c.Conversation, err)
	}
	return nil
}

// transferProgress reports the progress of a long transfer. It cancels a transfer that stalls for longer than timeout.
type transferProgress struct {
	e        *env
	timeout  time.Duration
	timer    *time.Timer
	cancel   context.CancelCauseFunc
	bytes    int64
	reported time.Time
}

func watchTransfer(ctx context.Context, e *env, timeout time.Duration) (context.Context, *transferProgress) {
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(timeout, func() { cancel(fmt.Errorf("no progress for %v (--timeout): %w", timeout, context.DeadlineExceeded)) })
	return ctx, &transferProgress{e: e, timeout: timeout, timer: timer, cancel: cancel, reported: time.Now()}
}

func (p *transferProgress) update(bytes int64) {
	if bytes > p.bytes {
		p.bytes = bytes
		p.timer.Reset(p.timeout)
	}
	if time.Since(p.reported) >= slowReportDelay {
		p.reported = time.Now()
		p.e.say("%d MiB transferred", bytes>>20)
	}
}

// Write implements io.Writer. It counts the bytes and discards them.
func (p *transferProgress) Write(b []byte) (int, error) {
	p.update(p.bytes + int64(len(b)))
	return len(b), nil
}

func (p *transferProgress) stop() {
	p.timer.Stop()
	p.cancel(nil)
}
