package leancloud

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"strconv"
)

// paged is a list of the API that comes page by page.
type paged struct {
	of    owner
	group string
	path  string
	query url.Values // of the first page
	turn  turn
	line  func(item json.RawMessage, p *page) json.RawMessage // nil: the item with its owner

	version uint64 // see question
	offsets bool   // pages are counted by offset, or the guide does not say how

	screened bool // a cluster must give verdicts
}

// turn changes a query to that for the page after p; false: there is none.
type turn func(query url.Values, p *page) bool

// cursor is where a paged list goes on.
type cursor struct {
	Query url.Values `json:"query"`
	First string     `json:"first,omitempty"` // digest of the first item of the page before

	Shifting bool `json:"shifting,omitempty"` // see answer
}

// question returns the question for the list. One answer has about a thousand items at most, so
// that a list of any length needs little memory.
func (l paged) question(f *fetch) question {
	return question{key: l.of.key(), group: l.group, version: l.version, ask: func(ctx context.Context, from *cursor) answer {
		a := answer{next: from}
		for len(a.lines) < pageSize {
			if l.page(ctx, f, &a); a.err != nil || a.next == nil {
				break
			}
		}
		return a
	}}
}

// page adds the next page to an answer.
func (l paged) page(ctx context.Context, f *fetch, a *answer) {
	at := cursor{Query: l.query}
	if a.next != nil {
		at = *a.next
	}
	query := maps.Clone(at.Query)
	var p page
	if a.err = l.get(ctx, f, query, &p); a.err != nil {
		if r := refusalOf(a.err); r != nil && !r.overQuota() {
			a.requests++
		}
		return
	}
	a.requests++
	a.shifting = at.Shifting
	if a.next = nil; len(p.Items) == 0 {
		return
	}
	sum := sha256.Sum256(p.Items[0])
	first := hex.EncodeToString(sum[:8])
	if first == at.First {
		if p.full(query) {
			a.err = &refusal{status: incomplete, text: l.path + " returns its first page again instead of the next"}
		}
		return
	}
	items, err := l.screen(f, &p)
	if err != nil {
		a.err = err
		return
	}
	for _, item := range items {
		if l.line == nil {
			a.lines = append(a.lines, l.of.line(item))
		} else {
			a.lines = append(a.lines, l.line(item, &p))
		}
	}
	a.shifting = l.offsets && (at.First != "" || p.full(query))
	if l.turn(query, &p) {
		a.next = &cursor{Query: query, First: first, Shifting: a.shifting}
	}
}

// get asks for a page. The largest limit is not documented for every list, so it goes without
// one where the server refuses it.
func (l paged) get(ctx context.Context, f *fetch, query url.Values, p *page) error {
	if _, refuses := f.noLimit.Load(l.group); refuses {
		query.Del("limit")
	}
	err := f.api.get(ctx, l.path, query, p)
	if r := refusalOf(err); r != nil && r.code == codeBlacklistsOff && f.ofCluster() { // it may have bans all the same
		return errUnscreened
	}
	if r := refusalOf(err); !final(err) || r.status != http.StatusBadRequest || r.unserved() || !query.Has("limit") {
		return err
	}
	query.Del("limit")
	if err = f.api.get(ctx, l.path, query, p); err == nil {
		f.noLimit.Store(l.group, true)
	}
	return err
}

// full tells that there are signs of more items after the page.
func (p *page) full(query url.Values) bool {
	limit, err := strconv.Atoi(query.Get("limit"))
	return err == nil && len(p.Items) >= limit || p.Next != "" || p.Count != nil && *p.Count > int64(len(p.Items))
}

// byNext follows lists that tell where they go on.
func byNext(query url.Values, p *page) bool {
	query.Set("next", p.Next)
	return p.Next != ""
}

// bySkip follows lists that are asked for by number.
func bySkip(query url.Values, p *page) bool {
	skip, _ := strconv.Atoi(query.Get("skip")) // none is 0
	query.Set("skip", strconv.Itoa(skip+len(p.Items)))
	return true
}

// byID follows a query in the order of the ids, after the last one: servers limit skip. The count
// that comes with a page saves the request for an empty last page.
func byID(query url.Values, p *page) bool {
	where, last := map[string]json.RawMessage{}, idOf(p.Items[len(p.Items)-1])
	_ = json.Unmarshal([]byte(query.Get("where")), &where) // this command has written it
	where["objectId"] = json.RawMessage(`{"$gt":` + quote(last) + `}`)
	text, _ := json.Marshal(where) // it was read as JSON
	query.Set("where", string(text))
	return p.Count == nil || p.full(query)
}

// bySubscriber follows the subscribers of a service after the last one.
func bySubscriber(query url.Values, p *page) bool {
	var last subscriber
	_ = json.Unmarshal(p.Items[len(p.Items)-1], &last) // without a name the list ends
	query.Set("client_id", last.Client)
	return last.Client != ""
}

// byMessage follows a history, newest first.
func byMessage(query url.Values, p *page) bool {
	var last message
	_ = json.Unmarshal(p.Items[len(p.Items)-1], &last) // without an id the list ends
	more := last.ID != "" && last.ID != query.Get("msgid")
	query.Set("msgid", last.ID)
	query.Set("timestamp", strconv.FormatInt(last.Time, 10))
	return more
}

type subscriber struct {
	Client string `json:"subscriber"`
}

// quote returns a text as JSON.
func quote(text string) string {
	quoted, _ := json.Marshal(text) // a text
	return string(quoted)
}
