package load

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/e2e/sim/history"
)

// clerk sends, reads and removes files, as apps do over HTTP.
type clerk struct {
	crew    *Crew
	name    string
	rng     *rand.Rand
	on      *drawer
	begun   int
	unsure  []*paper
	patient bool // gives every call its time
}

// paper is a file: a word, many times.
type paper struct {
	id, word string
	times    int
	to, at   string // the paths to which it is sent, and where it is
	tries    int
	pause    time.Duration // of its sender, between two pieces
}

func (p *paper) text() string { return strings.Repeat(p.word+" ", p.times) }

// drawer is what clerks tell each other: which files there may be.
type drawer struct {
	mu struct {
		sync.Mutex
		papers []*paper
	}
}

const (
	// maxPapers is how many files there are at once, more or less.
	maxPapers = 10
	// pieceBytes is how much of a file is sent at a time.
	pieceBytes = 16 << 10
)

func hireClerks(c *Crew) []*clerk {
	all, on := make([]*clerk, c.opts.Clerks), &drawer{}
	for i := range all {
		all[i] = &clerk{crew: c, name: fmt.Sprintf("c%d", i), rng: rand.New(rand.NewPCG(c.opts.Seed, uint64(2000+i))), on: on}
	}
	return all
}

// work keeps files until ctx ends.
func (c *clerk) work(ctx context.Context) {
	for {
		pause := time.Duration(c.rng.ExpFloat64() * float64(c.crew.opts.Filing))
		if clock.Sleep(ctx, min(pause, 8*c.crew.opts.Filing)) != nil {
			return
		}
		some := c.on.all()
		switch n := c.rng.IntN(100); {
		case len(c.unsure) > 0 && n < 50:
			c.again(ctx)
		case len(some) < 2 || len(some) < maxPapers && n < 50:
			if p := c.begin(ctx); p != nil {
				c.send(ctx, p)
			}
		case n < 93:
			c.read(ctx, some[c.rng.IntN(len(some))], c.anywhere())
		default:
			c.remove(ctx, some[c.rng.IntN(len(some))])
		}
	}
}

func (c *clerk) anywhere() int { return c.rng.IntN(c.crew.world.Nodes()) }

// begin says that a file comes; nil: nobody has answered.
func (c *clerk) begin(ctx context.Context) *paper {
	c.begun++
	p := &paper{word: fmt.Sprintf("%s.%d", c.name, c.begun), times: c.rng.IntN(30_000), pause: time.Duration(c.rng.IntN(100)) * time.Millisecond}
	a := c.ask(ctx, c.anywhere(), http.MethodPost, "/1.1/fileTokens", strings.NewReader(`{"name":"`+p.word+`.txt"}`))
	var said struct {
		ID     string `json:"objectId"`
		URL    string `json:"url"`
		Upload string `json:"upload_url"`
	}
	if a.Status != http.StatusCreated || json.Unmarshal(a.Body, &said) != nil {
		return nil // if it has begun, nothing comes
	}
	p.id = said.ID
	for from, path := range map[string]*string{said.URL: &p.at, said.Upload: &p.to} {
		if u, err := url.Parse(from); err == nil {
			*path = u.RequestURI()
		}
	}
	return p
}

// again sends a file once more whose outcome is not known.
func (c *clerk) again(ctx context.Context) {
	p := c.unsure[0]
	c.unsure = c.unsure[1:]
	c.send(ctx, p)
}

// send sends a file, for the first time or again.
func (c *clerk) send(ctx context.Context, p *paper) {
	e := history.Event{Op: history.OpUpload, Try: p.tries}
	p.tries++
	c.on.put(p)
	outcome := c.call(ctx, e, p, c.anywhere(), func(ctx context.Context, at int) *Answer {
		return c.ask(ctx, at, http.MethodPut, p.to, &sender{ctx: ctx, text: strings.NewReader(p.text()), pause: p.pause})
	})
	if outcome == history.Unknown && p.tries < maxTries {
		c.unsure = append(c.unsure, p)
	}
}

// sender hands out a text as somebody sends it whose connection is slow.
type sender struct {
	ctx   context.Context //nolint:containedctx // it is the sender's life
	text  io.Reader
	pause time.Duration
}

// Read implements io.Reader.
func (s *sender) Read(p []byte) (int, error) {
	if err := clock.Sleep(s.ctx, s.pause); err != nil {
		return 0, io.ErrUnexpectedEOF
	}
	return s.text.Read(p[:min(len(p), pieceBytes)])
}

func (c *clerk) read(ctx context.Context, p *paper, at int) {
	c.call(ctx, history.Event{Op: history.OpDownload}, p, at, func(ctx context.Context, at int) *Answer {
		return c.ask(ctx, at, http.MethodGet, p.at, http.NoBody)
	})
}

func (c *clerk) remove(ctx context.Context, p *paper) {
	outcome := c.call(ctx, history.Event{Op: history.OpDiscard}, p, c.anywhere(), func(ctx context.Context, at int) *Answer {
		return c.ask(ctx, at, http.MethodDelete, "/1.1/files/"+p.id, http.NoBody)
	})
	if outcome != history.Unknown {
		c.on.drop(p)
	}
}

// call does something about a file at a node, and records it.
func (c *clerk) call(ctx context.Context, e history.Event, p *paper, at int, do func(context.Context, int) *Answer) history.Outcome {
	timeout := c.crew.opts.Timeout
	if !c.patient && c.rng.IntN(4) == 0 {
		timeout = 50*time.Millisecond + time.Duration(c.rng.Int64N(int64(2*time.Second)))
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	e.At, e.Client, e.Objects = c.crew.rec.Now(), c.name, &history.Objects{Class: history.ClassFile, ID: p.id, Name: p.word}
	a := do(ctx, at)
	e.Node = a.Node
	switch a.Status {
	case http.StatusOK:
		e.Outcome = history.OK
		if e.Op == history.OpDownload {
			got := history.Object{ID: p.id, Name: p.word}
			if string(a.Body) != p.text() {
				got.Name = fmt.Sprintf("%d other bytes", len(a.Body))
			}
			e.Objects.Found = []history.Object{got}
		}
	case http.StatusNotFound:
		e.Outcome, e.Error = history.Refused, history.ErrorMissing
	case http.StatusConflict:
		e.Outcome, e.Error = history.Refused, history.ErrorExists
	default:
		e.Outcome, e.Error = history.Unknown, fmt.Sprintf("%d %.100s", a.Status, a.Body)
	}
	c.crew.rec.Add(e)
	return e.Outcome
}

// ask asks with the master key.
func (c *clerk) ask(ctx context.Context, at int, method, path string, body io.Reader) *Answer {
	r, err := http.NewRequestWithContext(ctx, method, "http://files"+path, body)
	if err != nil {
		return &Answer{}
	}
	r.Header.Set("Content-Type", "application/json")
	return c.crew.world.Ask(at, r)
}

// settle sends again, in a healthy cluster, the files whose outcome is not known.
func (c *clerk) settle(ctx context.Context) {
	c.patient = true
	for range 2 * len(c.unsure) { // who is told to ask again does
		if len(c.unsure) > 0 {
			c.again(ctx)
		}
	}
}

// readAll reads each file at each node.
func (c *clerk) readAll(ctx context.Context) {
	for _, p := range c.on.all() {
		for at := range c.crew.world.Nodes() {
			c.read(ctx, p, at)
		}
	}
}

func (d *drawer) all() []*paper {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.mu.papers)
}

func (d *drawer) put(p *paper) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !slices.Contains(d.mu.papers, p) {
		d.mu.papers = append(d.mu.papers, p)
	}
}

func (d *drawer) drop(p *paper) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.mu.papers = slices.DeleteFunc(d.mu.papers, func(o *paper) bool { return o == p })
}
