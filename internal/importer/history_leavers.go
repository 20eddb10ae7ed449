package importer

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/importer/format"
	"github.com/quorate/quorate/internal/importer/loader"
	"github.com/quorate/quorate/internal/importer/plan"
	"github.com/quorate/quorate/internal/importer/reader"
	"github.com/quorate/quorate/internal/plural"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	leaversUnknown = "members who have left since an earlier import cannot be detected, because the files may not list all members of the conversation"
	leaversInvalid = "members whom the files no longer list stay, because their records may be among the invalid ones"
	leaversOlder   = `members whom the files do not list stay, because an earlier import had newer data: if the files are newer, set a conversation's "updated" to their time`
	leaverReturns  = "members whom the import of newer files has removed are not added again"
)

// The limits of one lookup: its conversations, and the users whom the files name in them.
const lookupRosters, lookupUsers = 500, 100_000

type membership struct {
	conversation wire.ConversationID
	user         wire.UserID
}

// leaver is a member whom an import has stored, and whom a complete member list lacks.
type leaver struct {
	membership

	at reader.Position
}

// leavers is the difference between the files' complete member lists and what earlier imports have stored.
//
// No export says when it was made. So the files count as older than an earlier import if one of their conversations has
// imported data that is later than every time in the files. That is decided for all conversations together, because a
// quiet one has no evidence of its own.
type leavers struct {
	all     []leaver
	removed map[membership]bool // an import has removed them, and the files list them
	older   bool
}

// findLeavers compares the member lists. The history format has deleted records, so its files need the comparison only
// if they ask for it.
func (r *historyRun) findLeavers(ctx context.Context) error {
	r.leavers.removed = map[membership]bool{}
	if r.tally.report.From == nativeFormat && !r.plan.HasCompleteMembers {
		return nil
	}
	rosters, users := map[wire.ConversationID]*plan.Roster{}, 0
	err := r.plan.Rosters(func(roster *plan.Roster) error {
		rosters[roster.Conversation] = roster
		if users += len(roster.Named); len(rosters) < lookupRosters && users < lookupUsers {
			return nil
		}
		defer clear(rosters)
		users = 0
		return r.compareRosters(ctx, rosters)
	})
	if err != nil {
		return err
	}
	return r.compareRosters(ctx, rosters)
}

func (r *historyRun) compareRosters(ctx context.Context, rosters map[wire.ConversationID]*plan.Roster) error {
	cursors := make([]loader.MemberCursor, 0, len(rosters))
	for id := range rosters {
		cursors = append(cursors, loader.MemberCursor{Conversation: id})
	}
	for len(cursors) > 0 {
		pages, err := r.listMembers(ctx, cursors)
		if err != nil {
			return err
		}
		cursors = cursors[:0]
		for _, page := range pages {
			roster := rosters[page.Conversation]
			if roster == nil {
				return errors.New("the node has listed the members of another conversation")
			}
			if r.comparePage(roster, &page); roster.Complete && len(page.Next) > 0 {
				cursors = append(cursors, loader.MemberCursor{Conversation: page.Conversation, From: page.Next})
			}
		}
	}
	return nil
}

func (r *historyRun) listMembers(ctx context.Context, cursors []loader.MemberCursor) ([]state.ImportedMembers, error) {
	b := &loader.Batch{Part: loader.Records, Op: loader.OpList, Compare: true}
	for _, cursor := range cursors {
		item, err := json.Marshal(cursor)
		if err != nil {
			return nil, err
		}
		b.Items = append(b.Items, item)
	}
	answer, err := r.call(ctx, b)
	if err != nil {
		return nil, err
	}
	return answer.Members, nil
}

func (r *historyRun) comparePage(roster *plan.Roster, page *state.ImportedMembers) {
	l := &r.leavers
	l.older = l.older || page.Newest > int64(r.plan.Newest)
	if !roster.Complete {
		if r.tally.report.From != nativeFormat {
			r.tally.Lost(roster.At, leaversUnknown, 1)
		}
		return
	}
	for _, user := range slices.DeleteFunc(page.Members, func(user wire.UserID) bool { return roster.Named[user] }) {
		l.all = append(l.all, leaver{membership{roster.Conversation, user}, roster.At})
	}
	for _, user := range page.Removed {
		if roster.Named[user] {
			l.removed[membership{roster.Conversation, user}] = true
		}
	}
}

// removeLeavers sends a deleted member record for each leaver. It must run before the new messages are sent.
func (s *recordSender) removeLeavers(ctx context.Context) error {
	all := s.leavers.all
	if len(all) == 0 {
		return nil
	}
	if s.leavers.older || s.tally.report.Invalid.Count > 0 {
		why := leaversInvalid
		if s.leavers.older {
			why = leaversOlder
		}
		s.tally.Lost(all[0].at, why, len(all))
		return nil
	}
	s.Say("the files no longer list %s", plural.Of(len(all), "imported member", "imported members"))
	part := s.tally.parts[format.TypeOf(&format.Member{})]
	part.Lines += int64(len(all))
	s.total += int64(len(all))
	return s.inLanes(ctx, maxRecords, s.sendBatch, func(out *lanes) error {
		of := uncached() // a resumed run compares the lists again
		for _, l := range all {
			line, err := format.Append(nil, &format.Member{
				InConversation: format.InConversation{Conversation: l.conversation}, User: l.user, Deletion: format.Deletion{Deleted: true},
			})
			if err == nil {
				err = out.add(item{text: line, key: string(l.conversation), file: l.at.File, number: l.at.Line, part: part, of: of})
			}
			if err != nil {
				return err
			}
		}
		return out.flush()
	})
}

// skipsLeaver reports whether a record is left out because it is about a member whom newer files have removed. The
// shard cannot tell that if the record has no join time.
func (s *recordSender) skipsLeaver(e *plan.Entry) bool {
	if !s.leavers.older || !s.leavers.removed[membership{wire.ConversationID(e.Root), e.Member()}] {
		return false
	}
	if e.Type == format.TypeOf(&format.Member{}) {
		s.tally.Lost(s.plan.Position(e), leaverReturns, 1)
	}
	s.tally.parts[e.Type].countOutcome(loader.OutcomeKept)
	s.skipped++
	return true
}
