package importer

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/maphash"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/importer/leancloud/source"
	"github.com/quorate/quorate/internal/importer/loader"
	"github.com/quorate/quorate/internal/plural"
	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/wire/jsontext"
)

const (
	batchBytes  = 2 << 20
	mostObjects = 500 // or conversations: each is a command of its own, or several
	firstPause  = 100 * time.Millisecond
	mostPause   = 10 * time.Second
	sayEvery    = 10 * time.Second
)

// sender brings one part to a node.
type sender struct {
	*run

	part  *Part
	name  string // of the part, for the node
	class string // of objects
	file  string
	began time.Time
	said  time.Time
	sent  atomic.Int64 // lines that were answered

	whole time.Time // the source has all conversations that were there then; zero: who knows

	withheld error // why no line is sent

	op     loader.Op
	origin source.Origin
	ledger *ledger // nil if the part has none

	adopting   *ledger     // of OpAdopt: that of the new fetch
	previewing *guard      // counts what the lines would overwrite
	lossy      atomic.Bool // a line has a loss
}

// batch is lines on their way.
type batch struct {
	items []item
	size  int
	most  int // lines
}

func (b *batch) add(i item) { b.items, b.size = append(b.items, i), b.size+len(i.text) }

// at returns the item that a node names.
func (b *batch) at(i int) *item { return &b.items[min(max(i, 0), len(b.items)-1)] }

func (b *batch) texts() []json.RawMessage {
	texts := make([]json.RawMessage, len(b.items))
	for i := range b.items {
		texts[i] = b.items[i].text
	}
	return texts
}

// full tells whether a line has to wait for the next batch. What one user and a service
// have said to each other stays together if it can: the newest comes first.
func (b *batch) full(i *item) bool {
	most := batchBytes
	if i.client != "" && i.client == b.items[len(b.items)-1].client {
		most = loader.MaxBytes - source.MaxLine
	}
	return len(b.items) == b.most || b.size+len(i.text) > most
}

// bringFile reads a file and sends its lines. Lines with one key go the same way, and so
// stay in their order.
func (s *sender) bringFile(ctx context.Context, f *source.File) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var all sync.WaitGroup
	ways := make([]chan *batch, s.Parallel)
	for i := range ways {
		ways[i] = make(chan *batch, 1) // the next one is ready when a node has answered
		all.Go(func() {
			for b := range ways[i] {
				if err := s.bring(ctx, b); err != nil {
					cancel(err)
				}
			}
		})
	}
	err := s.read(ctx, f, ways)
	for _, way := range ways {
		close(way)
	}
	all.Wait()
	if cause := context.Cause(ctx); cause != nil {
		return cause
	}
	return err
}

func (s *sender) read(ctx context.Context, f *source.File, ways []chan *batch) error {
	out := &sorter{ctx: ctx, seed: maphash.MakeSeed(), ways: ways, waiting: make([]*batch, len(ways)), most: loader.MaxItems}
	if s.name == loader.Objects || s.name == loader.Conversations {
		out.most = mostObjects
	}
	// Of conversations that are not in the sources there may be something to say each time.
	chunks := map[bool]*chunk{true: newChunk(s.name + " " + s.class), false: newChunk(s.name + " " + s.class)}
	end := func(listed bool) error {
		c := chunks[listed]
		chunks[listed] = newChunk(s.name + " " + s.class)
		return s.send(c, out)
	}
	err := f.Lines(func(l *source.Line) error {
		s.progress(l.Upto)
		s.part.Lines++
		if s.name == loader.Objects {
			s.report.observe(s.class, l)
		}
		i, err := s.check(l)
		if err != nil {
			s.remark(i.key, Remark{File: s.file, Line: l.Number, Text: err.Error()})
			return nil //nolint:nilerr // the others are taken
		}
		if !s.lookUp(&i) {
			s.remark(i.key, Remark{File: s.file, Line: l.Number, Gone: true, Text: loader.DeletedThere})
			return nil
		}
		s.observeGaps(f, &i)
		for _, warning := range l.Warnings {
			s.remark(i.key, Remark{File: s.file, Line: l.Number, Taken: true, Text: warning})
		}
		if listed := s.listed.has(i.key); chunks[listed].add(i) {
			return end(listed)
		}
		return nil
	})
	return errors.Join(err, end(true), end(false), out.flush())
}

// send sends the lines of a chunk, unless they were taken before.
func (s *sender) send(c *chunk, out *sorter) error {
	items := c.close()
	c.salt = s.cacheSalt()
	if gone, ok := s.memory.done(c); ok && s.op == "" {
		items = s.skipCached(items, gone)
	}
	if s.op == loader.OpAdopt && s.Mode != Take {
		s.previewAdoption(c, items)
		return nil
	}
	for _, i := range items {
		if s.previewing != nil && i.unlisted {
			continue
		}
		if err := out.add(i); err != nil {
			return err
		}
	}
	return nil
}

// sorter puts lines into batches. Lines with one key go the same way, and so stay in their
// order.
type sorter struct {
	ctx     context.Context //nolint:containedctx // of one call
	seed    maphash.Seed
	ways    []chan *batch
	waiting []*batch
	most    int // lines in a batch
}

func (o *sorter) add(i item) error {
	way := int(maphash.String(o.seed, i.key+i.client) % uint64(len(o.ways)))
	if b := o.waiting[way]; b != nil && b.full(&i) {
		if err := o.depart(way); err != nil {
			return err
		}
	}
	if o.waiting[way] == nil {
		o.waiting[way] = &batch{most: o.most}
	}
	o.waiting[way].add(i)
	return nil
}

func (o *sorter) depart(way int) error {
	b := o.waiting[way]
	o.waiting[way] = nil
	if b == nil {
		return nil
	}
	select {
	case o.ways[way] <- b:
		return nil
	case <-o.ctx.Done():
		return context.Cause(o.ctx)
	}
}

func (o *sorter) flush() (err error) {
	for way := range o.ways {
		err = errors.Join(err, o.depart(way))
	}
	return err
}

// remark reports on a line, whose key is "" if it cannot be read.
func (s *sender) remark(key string, r Remark) {
	if !r.Taken && !r.Gone && s.op == "" && s.hasRules() {
		s.rules.refuse(key, s.file)
	}
	if s.name == loader.Conversations && r.Text == loader.DeletedThere {
		s.deleted.add(key)
	}
	s.part.remark(r)
	s.Left(r)
}

func whyNoObject(text []byte) error {
	if _, err := jsontext.Clean(text); err != nil { // its message has an offset, which would make each line a reason of its own
		return errors.New("it is not UTF-8: if the whole file has another encoding, name that, as in --encoding gb18030")
	}
	if err := json.Unmarshal(text, new(json.RawMessage)); err != nil {
		return fmt.Errorf("the line is not valid JSON: %w", err)
	}
	return errors.New("the line is JSON, but not an object")
}

// check reads which conversation a line is about, or says why it cannot be sent.
func (s *sender) check(l *source.Line) (item, error) {
	if err := cmp.Or(l.Err, s.withheld); err != nil {
		return item{}, err
	}
	if !l.IsObject() {
		return item{}, whyNoObject(l.Text)
	}
	text, err := s.fitted(l.Text)
	if err != nil {
		return item{}, err
	}
	i := item{text: bytes.Clone(text), number: l.Number}
	i.key, i.client, i.revised = loader.Identify(s.name, text) // without a key, the node will say what is wrong
	switch {
	case s.name == loader.Conversations:
		s.listed.add(i.key)
	case s.name == loader.Objects && s.Mode == DryRun && (s.class == classes.RoleClass || s.class == files.Class):
		s.listed.add(s.class + " " + i.key)
	}
	return i, nil
}

// fitted returns a line as it can be sent, or says that it is too large.
func (s *sender) fitted(text []byte) ([]byte, error) {
	switch {
	case len(text) <= source.MaxLine:
		return text, nil
	case s.name == loader.Objects:
		return loader.FitObject(s.class, text)
	default:
		return nil, fmt.Errorf("it has more than %d KiB", source.MaxLine>>10)
	}
}

// errBusy is why a batch is sent again of which nothing was taken.
var errBusy = errors.New("its shards do not answer")

// bring sends a batch until there is an answer for all of it.
func (s *sender) bring(ctx context.Context, b *batch) error {
	return s.deliver(ctx, b, s.ask, s.answered)
}

// call sends a batch without items until it is answered.
func (o *Options) call(ctx context.Context, b *loader.Batch) (answer *loader.Answer, err error) {
	err = o.patiently(ctx, func() (_ bool, err error) {
		answer, err = o.Send(ctx, b)
		return false, err
	})
	return answer, err
}

// deliver sends items, and then those that the node wants again.
func (o *Options) deliver(ctx context.Context, b *batch, request func(*batch) *loader.Batch, answered func(*batch, *loader.Answer)) error {
	return o.patiently(ctx, func() (better bool, err error) {
		answer, err := o.Send(ctx, request(b))
		if err != nil {
			return false, err
		}
		answered(b, answer)
		rest := b.only(answer.Again)
		if len(rest.items) == 0 {
			return true, nil
		}
		better = len(rest.items) < len(b.items)
		b = rest
		return better, errBusy
	})
}

// patiently tries something until there is no error, or none would help. Better tells that
// a part of it was done.
func (o *Options) patiently(ctx context.Context, try func() (better bool, err error)) error {
	began := clock.System()
	retry := backoff.Policy{First: firstPause, Max: mostPause}
	for pause := retry.First; ; pause = retry.Next(pause) {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		better, err := try()
		if err == nil {
			return nil
		}
		if better {
			began, pause = clock.System(), firstPause
		}
		if errors.Is(err, ErrFinal) || clock.System().Sub(began) > o.Patience {
			return err
		}
		if pause == firstPause<<3 {
			o.Say("no node is accepting data, retrying for %v: %v", o.Patience, err)
		}
		if err := clock.Sleep(ctx, pause); err != nil {
			return err
		}
	}
}

// wouldBe tells whether what a node misses would be there by then, if this were no dry run.
func (r *run) wouldBe(key, text string) bool {
	kind, ok := map[string]string{loader.NoConversation: "", loader.NoRole: classes.RoleClass + " ", loader.NoFile: files.Class + " "}[text]
	return ok && r.Mode == DryRun && r.listed.has(kind+key)
}

func (s *sender) ask(b *batch) *loader.Batch {
	ask := &loader.Batch{Part: s.name, Items: b.texts(), Compare: s.Mode != Take}
	if s.name == loader.Objects {
		ask.Class = s.class
	}
	for i := range b.items {
		known := b.items[i].of.known || s.ledger != nil && s.ledger.has(b.items[i].key, inOldCache)
		if s.name == loader.Objects && known && s.legacy {
			ask.Known = append(ask.Known, i)
		}
	}
	if s.memory.revision >= loader.MergeRevision {
		s.describe(ask, b)
	}
	return ask
}

// only returns the part of a batch that has these items.
func (b *batch) only(items []int) *batch {
	rest := &batch{}
	for _, i := range items {
		if i >= 0 && i < len(b.items) {
			rest.add(b.items[i])
		}
	}
	return rest
}

func (s *sender) answered(b *batch, a *loader.Answer) {
	s.part.count(a)
	s.sent.Add(int64(len(b.items) - len(a.Again)))
	for _, r := range a.Remarks {
		switch {
		case r.Item < 0 || r.Item >= len(b.items):
		case s.Mode == DryRun && r.Taken && s.isExpected(r.Text): // it would be taken
		case s.threads && r.Text == loader.OfThread:
			s.part.count(&loader.Answer{There: 1})
		case s.wouldBe(b.items[r.Item].key, r.Text):
			s.part.count(&loader.Answer{Added: 1}) // it would be there by then
		default:
			s.told(&b.items[r.Item], &r)
		}
	}
	s.differences(b, a)
	s.losses(b, a)
	s.addFileHosts(a.FileHosts)
	again := map[int]bool{}
	for _, i := range a.Again {
		again[i] = true
	}
	for i := range b.items {
		if !again[i] && s.Mode == Take && s.op == "" {
			s.memory.taken(b.items[i].of, a.Revision)
		}
	}
}

// isExpected reports whether a remark says only that something has not been imported yet.
func (s *sender) isExpected(text string) bool {
	return text == loader.NotHere || s.name == loader.Messages || s.name == loader.Threads ||
		s.name == loader.Schemas && strings.Contains(text, "rules are missing or different here")
}

// told keeps what a node has said of a line.
func (s *sender) told(i *item, r *loader.Remark) {
	if r.Text == loader.DeletedHere || r.Text == loader.DeletedThere {
		if !i.unlisted { // else it is sent again in any case
			i.of.remark.Store(true)
		}
		s.remark(i.key, Remark{File: s.file, Line: i.number, Gone: true, Text: r.Text})
		return
	}
	over := !r.Taken && loader.IsOver(r.Text) // for ever
	gone := over || !r.Taken && (strings.HasPrefix(r.Text, loader.NotMember) || r.Text == loader.NoConversation && s.ended(i))
	if over {
		i.of.gone.Add(1)
	} else {
		i.of.remark.Store(true)
	}
	if !r.Taken {
		i.of.left.Store(true)
	}
	s.remark(i.key, Remark{File: s.file, Line: i.number, Taken: r.Taken, Gone: gone, Text: r.Text})
}

// ended tells whether the conversation of a line had ended where it comes from: it is not
// in the directory, though it would be.
func (s *sender) ended(i *item) bool {
	if s.deleted.has(i.key) {
		return true
	}
	var line struct {
		Timestamp int64     `json:"timestamp"`
		Created   time.Time `json:"createdAt"`
	}
	if json.Unmarshal(i.text, &line) != nil || s.whole.IsZero() || s.listed.has(i.key) {
		return false
	}
	return line.Timestamp < s.whole.UnixMilli() && line.Created.Before(s.whole)
}

// progress says now and then how far the part is: upto are the bytes that were read.
func (s *sender) progress(upto int64) {
	now := clock.System()
	if s.said.IsZero() {
		s.said = now
	}
	if now.Sub(s.said) < sayEvery {
		return
	}
	s.said = now
	done := min(float64(upto)/float64(max(s.part.Bytes, 1)), 1)
	left := time.Duration(float64(now.Sub(s.began)) * (1 - done) / max(done, 1e-6))
	s.Say("%s: %s (%.0f%%); about %v left", s.file, plural.Of(s.sent.Load(), "line", "lines"), 100*done, left.Round(time.Second))
}
