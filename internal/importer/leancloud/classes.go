package leancloud

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/plural"
)

const (
	pageSize  = 1000            // objects or messages at once; the API's most
	cursorAge = 8 * time.Minute // the server forgets its cursors after ten

	classesPath = "/1.1/classes/"
)

// class takes all objects of one.
type class struct {
	*fetch
	*writer

	class  string
	sample sample
	query  url.Values // its limit shrinks when pages are too large for the server
	place  classPlace
}

// classPlace is how far a class is.
type classPlace struct {
	Last  string `json:"last"`            // objectId of the last object that is there
	Mixed bool   `json:"mixed,omitempty"` // the ids did not ascend, so nothing can go on after one
	NoACL bool   `json:"noACL,omitempty"` // objects came without their ACLs

	Withheld int64            `json:"withheld,omitempty"` // objects that were read and left out
	LeftOut  map[string]int64 `json:"leftOut,omitempty"`  // see Manifest.LeftOut
}

// class takes a class, and compares it with what the server counts.
func (f *fetch) class(ctx context.Context, w *writer, name string) error {
	c := &class{fetch: f, writer: w, class: name, sample: f.survey.samples[name]}
	c.query = url.Values{"limit": {strconv.Itoa(pageSize)}, "returnACL": {"true"}}
	if err := w.where(&c.place); err != nil {
		return err
	}
	if r := refusalOf(c.sample.err); r != nil && r.gone() {
		if !c.dropped() {
			return r
		}
		w.remark("the class was deleted")
		return c.startOver()
	}
	if c.sample.empty {
		return c.startOver()
	}
	if c.place.NoACL && f.survey.acls { // the switch was turned on since
		if err := c.startOver(); err != nil {
			return err
		}
	}
	if err := c.take(ctx); err != nil {
		return err
	}
	if err := c.compare(ctx); err != nil {
		return err
	}
	if w.NoACL = c.place.NoACL; w.Began.Equal(f.moment) {
		w.Probe = c.sample.probe
	}
	return nil
}

// dropped reports whether a class was fetched before, and the server no longer lists it.
func (c *class) dropped() bool {
	return c.unnamed == nil && c.schemas != nil && c.schemas[c.class] == nil && (c.folder.has(c.name+".jsonl") || !c.folder.momentOf(c.name).IsZero())
}

// compare refuses a class that has fewer objects than the server counts both before and after.
// Objects that are deleted or created meanwhile change only one of the two counts.
//
// It also refuses a class that was emptied while it was read. The next fetch finds the loss of the
// objects that were read, so the loss of the others would pass for ordinary deletions.
func (c *class) compare(ctx context.Context) error {
	if c.seen() >= c.sample.count {
		return nil
	}
	var after page
	if err := c.api.get(ctx, classesPath+c.class, url.Values{"count": {"1"}, "limit": {"0"}}, &after); err != nil {
		return err
	}
	switch before := plural.Of(c.sample.count, "object", "objects"); {
	case after.Count == nil || c.seen() < *after.Count:
		return &refusal{status: incomplete, text: fmt.Sprintf("the server counts %s, and has returned %d", before, c.seen())}
	case c.seen()-*after.Count > c.sample.count/10: // the share at which deletions become unusual
		return &refusal{status: incomplete, text: fmt.Sprintf("it shrank from %s to %d during the fetch: fetch again", before, *after.Count)}
	default:
		return nil
	}
}

func (c *class) seen() int64 { return c.Lines + c.place.Withheld }

// take scans. Where that is not served or was interrupted, so that the server's cursor is
// lost, queries go on after the last object. If the server cannot do that either, the class
// is taken from its beginning. Files are queried first, because a scan leaves out their URLs.
func (c *class) take(ctx context.Context) error {
	scanFirst := c.seen() == 0 && c.class != fileClass
	if scanFirst {
		if err := c.scan(ctx); !final(err) {
			return err
		}
	}
	err := c.goOn(ctx)
	if !final(err) || scanFirst && c.seen() == 0 {
		return err
	}
	if err := c.startOver(); err != nil {
		return err
	}
	return c.scan(ctx)
}

func (c *class) startOver() error {
	c.place = classPlace{}
	c.folder.update(func(m *Manifest) { m.setLeftOut(c.name, nil) })
	return c.restart()
}

// final tells that the server will not answer this, but may answer it in another form.
func final(err error) bool {
	r := refusalOf(err)
	return r != nil && !r.again() && !r.gone()
}

// scan follows the server's cursor from the beginning.
func (c *class) scan(ctx context.Context) error {
	c.query.Del("cursor")
	var first string
	for {
		asked := c.api.now()
		var found page
		if err := c.api.get(ctx, "/1.1/scan/classes/"+c.class, c.query, &found); err != nil {
			return err
		}
		if len(found.Items) > 0 {
			if idOf(found.Items[0]) == first {
				return c.lost("the same page came again")
			}
			if first == "" && !c.survey.cluster && hasACL(c.sample.newest) && !slices.ContainsFunc(found.Items, hasACL) {
				return c.lost("a scan returns no ACLs") // the guide promises them only for queries
			}
			first = idOf(found.Items[0])
		}
		if err := c.keep(&found, 0); err != nil || found.Next == "" {
			return err
		}
		if c.api.now().Sub(asked) > cursorAge {
			return c.lost("its cursor is too old")
		}
		c.query.Set("cursor", found.Next)
	}
}

// goOn asks for the objects from the last one on. That this one comes first shows that the
// server has understood.
func (c *class) goOn(ctx context.Context) error {
	if c.place.Mixed {
		return c.lost("the ids do not ascend")
	}
	c.query.Del("cursor")
	c.query.Set("order", "objectId")
	defer func() { c.query.Del("order"); c.query.Del("where") }()
	for {
		if c.place.Last != "" {
			c.query.Set("where", fmt.Sprintf(`{"objectId":{"$gte":%q}}`, c.place.Last))
		}
		var found page
		if err := c.api.get(ctx, classesPath+c.class, c.query, &found); err != nil {
			return err
		}
		from := 0
		if c.place.Last != "" {
			if len(found.Items) == 0 || idOf(found.Items[0]) != c.place.Last {
				return c.lost("the last object is not there")
			}
			from = 1
		}
		if err := c.keep(&found, from); err != nil || len(found.Items) == from {
			return err
		}
		if c.place.Mixed {
			return c.lost("the ids do not ascend")
		}
	}
}

func (c *class) lost(why string) error {
	return &refusal{path: "the rest of " + c.class, status: http.StatusBadRequest, text: why}
}

func idOf(item json.RawMessage) string {
	var o struct {
		ID string `json:"objectId"`
	}
	_ = json.Unmarshal(item, &o) // without an id it is none
	return o.ID
}

// keep writes a page from an index on.
func (c *class) keep(p *page, from int) error {
	kept, err := c.screen(p, from)
	if err != nil {
		return err
	}
	objects := p.Items[from:]
	c.Requests++
	if len(objects) > 0 && !c.survey.acls && !slices.ContainsFunc(objects, hasACL) {
		c.place.NoACL = true
	}
	var updated int64
	for i, o := range objects {
		if c.class == fileClass {
			kept[i] = withURL(o, cmp.Or(c.survey.fileDomain, c.api.FileDomain))
		}
		r := readRow(o)
		id := r.ID
		updated = max(updated, r.updated())
		c.place.Mixed = c.place.Mixed || id <= c.place.Last
		c.place.Last = id
	}
	c.folder.update(func(m *Manifest) {
		if at := time.UnixMilli(updated).UTC(); updated > 0 && at.After(m.LastWrite.Object) {
			m.LastWrite.Object, m.LastWrite.Class = at, c.class
		}
	})
	if err := c.add(kept, c.place); err != nil {
		return err
	}
	c.meter.at(c.name, c.Lines, float64(c.Lines)/float64(max(c.sample.count, c.Lines+1)))
	return nil
}
