package moderation

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	"github.com/quorate/quorate/internal/peopleevent"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// ReportClass is the object class that stores reports.
const ReportClass = peopleevent.ReportClass

// MaxReasonBytes limits the free text of a report.
const MaxReasonBytes = 1 << 10

// Report is a request for the moderators to review a message, a user or a group.
type Report struct {
	ID     string      `json:"id"`
	By     wire.UserID `json:"by,omitempty"` // the reporting user; empty if the word filter or the app made the report
	Reason string      `json:"reason,omitempty"`
	Words  []string    `json:"words,omitempty"` // the listed words that were found
	At     int64       `json:"at"`              // milliseconds since 1970

	// In a report about a user, Conversation is empty, and only the field From of Message is set. In a report about a
	// group, only that field is set too, and names the group's owner, if it has one.
	Conversation wire.ConversationID `json:"conversation"`
	Message      Reported            `json:"message"`
	User         *ReportedUser       `json:"user,omitempty"`  // set if a user is reported
	Group        *ReportedGroup      `json:"group,omitempty"` // set if a group is reported

	Decision *Decision `json:"decision,omitempty"` // nil: pending
}

// Reported is a copy of the message at the time of the report.
type Reported struct {
	ID          wire.MessageID  `json:"id"`
	From        wire.UserID     `json:"from"`
	Timestamp   int64           `json:"timestamp"` // milliseconds since 1970
	Text        string          `json:"text"`
	ContentType string          `json:"content_type,omitempty"`
	Typed       json.RawMessage `json:"typed,omitempty"` // the body of a LeanMessage typed message, which is structured JSON
	Bytes       []byte          `json:"bytes,omitempty"` // the body of a binary message

	Editor wire.UserID `json:"editor,omitempty"` // the last editor, if not the sender
	Files  []string    `json:"files,omitempty"`  // the IDs of the files that it refers to

	Name     string `json:"name,omitempty"` // the sender's, as readers saw it on the message
	Avatar   string `json:"avatar,omitempty"`
	Nickname string `json:"nickname,omitempty"`
	Custom   []byte `json:"custom,omitempty"` // the app's own data

	// Only the ids of the messages that it answers are kept, and not the quote. Those are other users' words, which
	// must end with their recall or erasure.
	ReplyTo wire.MessageID `json:"reply_to,omitempty"`
	Thread  wire.MessageID `json:"thread,omitempty"`
}

// Verdict is the outcome of a report. For a report about a user or a group, Keep dismisses the report, and Remove
// upholds it.
type Verdict string

// The verdicts.
const (
	Keep   Verdict = "keep"   // the message stays
	Remove Verdict = "remove" // the message is recalled
)

// Decision is a moderator's decision on a report.
type Decision struct {
	Verdict Verdict `json:"verdict"`
	By      string  `json:"by"` // the moderator's name, as given by the operator or the app's back end
	At      int64   `json:"at"` // milliseconds since 1970
	Note    string  `json:"note,omitempty"`
}

// DecidedError is returned for a report that was already decided.
type DecidedError struct{ Decision }

func (e *DecidedError) Error() string {
	return fmt.Sprintf("%s has decided about it already: %s", e.By, e.Verdict)
}

// Reports stores the reports of all apps.
type Reports struct {
	Store  data.Store
	Millis func() int64 // the wall clock
	Files  FileHolder   // nil: the files of reported messages are not kept
}

const (
	// ColumnReport is the column that holds the report as JSON.
	ColumnReport   = "report"
	columnDecision = peopleevent.DecisionColumn
	columnOpen     = "open"
)

// Make stores a report about a message, and returns the report. It also places a hold on the message's files, which
// keeps the files from being deleted until the report is decided. If the same report was made before, Make returns the
// existing report.
func (r Reports) Make(ctx context.Context, app wire.AppID, report *Report, m *state.Message) (*Report, error) {
	full := *report
	full.Message = Reported{ID: m.ID, From: m.From, Timestamp: m.Sent(), ContentType: m.ContentType}
	if m.ContentType == state.PlainContent {
		full.Message.ContentType = ""
	}
	full.Message.Text, full.Message.Typed, full.Message.Bytes = wire.ForPrograms(full.Message.ContentType, m.Body)
	if m.More != nil {
		c, more := &full.Message, m.More
		c.Editor, c.Name, c.Avatar, c.Nickname, c.Custom = more.Editor, more.Face.Name, more.Face.Avatar, more.Nickname, more.Custom
		c.ReplyTo, c.Thread = more.ReplyTo, more.Thread
	}
	full.Message.Files = filesOf(m)
	full.ID, full.At = full.deriveID(m.Edited), r.Millis()
	stored, err := r.create(ctx, app, &full)
	if err != nil {
		return nil, err
	}
	return stored, r.hold(ctx, app, stored, m.Seq)
}

// create stores a report and returns it. If a report with the same ID exists, create returns that report instead.
func (r Reports) create(ctx context.Context, app wire.AppID, report *Report) (*Report, error) {
	document, err := json.Marshal(report)
	if err != nil {
		return nil, err
	}
	o, err := r.Store.Save(ctx, &data.Save{
		Place: data.Place{App: app, Class: ReportClass, ID: report.ID}, By: data.Asker{Node: true}, Mode: data.Create,
		Changes: []data.Change{
			{Path: ColumnReport, Op: jsonop.Set, Value: document},
			{Path: columnOpen, Op: jsonop.Set, Value: json.RawMessage("true")},
		},
	})
	if errors.Is(err, data.ErrExists) {
		return r.Get(ctx, app, report.ID)
	}
	if err != nil {
		return nil, err
	}
	return reportOf(o)
}

// deriveID derives the report's ID, so that repeated reports are deduplicated. A user's report has one ID for each
// message. A report by the word filter has one ID for each version of the message, which editedAt identifies.
func (r *Report) deriveID(editedAt int64) string {
	if r.By != "" {
		editedAt = 0
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %d", r.Conversation, r.Message.ID, r.By, editedAt))
	return hex.EncodeToString(sum[:12])
}

func reportOf(o *data.Object) (*Report, error) {
	var r Report
	err := json.Unmarshal(o.Columns[ColumnReport], &r)
	if decision := o.Columns[columnDecision]; err == nil && decision != nil {
		err = json.Unmarshal(decision, &r.Decision)
	}
	if err != nil {
		return nil, fmt.Errorf("read report %s: %w", o.ID, err)
	}
	r.Message.Text = wire.ReadableText(r.Message.ContentType, []byte(r.Message.Text)) // the report stores the whole body, so extract the readable text
	return &r, nil
}

// Get returns a report.
func (r Reports) Get(ctx context.Context, app wire.AppID, id string) (*Report, error) {
	o, err := r.Store.Get(ctx, data.Place{App: app, Class: ReportClass, ID: id}, data.Asker{Node: true})
	if err != nil {
		return nil, err
	}
	return reportOf(o)
}

// Wanted selects the reports to list.
type Wanted struct {
	Decided     bool // list decided reports, newest first, instead of pending ones, oldest first
	Skip, Limit int
	User        wire.UserID // only those about this user, or about messages that they sent or edited
}

// List returns a page of reports, and the total number of matches.
func (r Reports) List(ctx context.Context, app wire.AppID, w Wanted) ([]*Report, int, error) {
	s, where := &data.Search{App: app, Skip: w.Skip, Limit: w.Limit, Count: true}, condition{columnOpen: !w.Decided}
	if w.Decided {
		s.Order = "-updatedAt"
	}
	if w.User != "" {
		where["$or"] = aboutUser(w.User)
	}
	return r.find(ctx, s, where)
}

// condition is the filter of a search for objects, in the form of its "where" JSON.
type condition map[string]any

func (r Reports) find(ctx context.Context, s *data.Search, where condition) (_ []*Report, count int, err error) {
	s.Class, s.By = ReportClass, data.Asker{Node: true}
	if s.Where, err = json.Marshal(where); err != nil {
		return nil, 0, err
	}
	found, err := r.Store.Find(ctx, s)
	if err != nil {
		return nil, 0, err
	}
	all := make([]*Report, len(found.Objects))
	for i := range found.Objects {
		if all[i], err = reportOf(&found.Objects[i]); err != nil {
			return nil, 0, err
		}
	}
	return all, found.Count, nil
}

// Decide records the decision on a report. A second decision fails with a [DecidedError].
func (r Reports) Decide(ctx context.Context, app wire.AppID, id string, d Decision) (*Report, error) {
	d.At = r.Millis()
	document, err := json.Marshal(d)
	if err != nil {
		return nil, err
	}
	o, err := r.Store.Save(ctx, &data.Save{
		Place: data.Place{App: app, Class: ReportClass, ID: id}, By: data.Asker{Node: true}, Where: json.RawMessage(`{"open":true}`),
		Changes: []data.Change{
			{Path: columnDecision, Op: jsonop.Set, Value: document},
			{Path: columnOpen, Op: jsonop.Set, Value: json.RawMessage("false")},
		},
	})
	if errors.Is(err, data.ErrCondition) {
		report, err := r.Get(ctx, app, id)
		if err == nil && report.Decision != nil {
			err = &DecidedError{*report.Decision}
		}
		return report, err
	}
	if err != nil {
		return nil, err
	}
	report, err := reportOf(o)
	if err == nil {
		_ = r.release(ctx, app, report.Conversation, id, report.Message.Files) // on failure the decision stands, and ReleaseIfSettled releases the files later
	}
	return report, err
}

// decideBatchSize bounds the concurrent decisions of [Reports.DecideOthers].
const decideBatchSize = 50

// DecideOthers applies a report's decision to the pending reports about the same message, user or group. If the verdict is
// [Keep], it skips reports about another version of the message or profile, because the moderator has not seen that
// version. The reports are in different shards, so this is not atomic: repeat the call after an error.
func (r Reports) DecideOthers(ctx context.Context, app wire.AppID, decided *Report) error {
	where := condition{
		columnOpen: true, "report.conversation": decided.Conversation, "report.message.id": decided.Message.ID, "report.message.from": decided.Message.From,
	}
	for after := ""; ; {
		page, _, err := r.find(ctx, &data.Search{App: app, Order: "objectId", After: after, Limit: decideBatchSize}, where)
		if err != nil {
			return err
		}
		err = tasks.All(page, func(_ int, other *Report) error {
			if decided.Decision.Verdict == Keep && !other.hasSameContent(decided) {
				return nil
			}
			_, err := r.Decide(ctx, app, other.ID, *decided.Decision)
			if errors.As(err, new(*DecidedError)) || errors.Is(err, data.ErrNotFound) {
				return nil
			}
			return err
		})
		if err != nil || len(page) < decideBatchSize {
			return err
		}
		after = page[len(page)-1].ID
	}
}

// hasSameContent reports whether two reports show the same version of a message, profile or group.
func (r *Report) hasSameContent(other *Report) bool {
	a, b := &r.Message, &other.Message
	return a.Text == b.Text && bytes.Equal(a.Typed, b.Typed) && bytes.Equal(a.Bytes, b.Bytes) && reflect.DeepEqual(r.User, other.User) && reflect.DeepEqual(r.Group, other.Group)
}
