package node

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// pendingReports describes what the moderators see.
func (s *stage) pendingReports() (all []string) {
	for _, r := range s.reports(s.nodes[0], "").Reports {
		what := r.Message.Text
		if r.User != nil {
			what = "user " + r.User.Name
		}
		all = append(all, fmt.Sprintf("%s>%s(%s: %s)", r.By, r.Message.From, what, r.Reason))
	}
	slices.Sort(all)
	return all
}

func TestReportMessage(t *testing.T) {
	play(t, func(s *stage) {
		ann, eve, joe := s.user("ann"), s.user("eve"), s.user("joe")
		tea := eve.group("tea", client.Work, "ann", "cal")
		rude := eve.say(tea, "rude")
		hidden := eve.send(tea, client.Draft{Body: []byte("for cal"), Targets: []wire.UserID{"cal"}})
		s.refused(joe.message(tea, rude).Report(s.ctx, ""), wire.CodeNotMember)
		s.refused(ann.message(tea, hidden).Report(s.ctx, ""), wire.CodeNotFound)
		s.refused(ann.message(tea, rude).Report(s.ctx, strings.Repeat("x", moderation.MaxReasonBytes+1)), wire.CodeLimit)
		for _, body := range []string{`{}`, `{"conversation":"tea"}`, `{"id":"m"}`, `{"conversation":"tea","id":"m","user":"eve"}`, `{"user":"ann"}`} {
			s.says(body+" invalid", body, s.outcomeFor("ann", "report", "%s", body))
		}
		s.says("[]", s.pendingReports())

		s.ok(ann.message(tea, rude).Report(s.ctx, "insult"))
		s.ok(ann.message(tea, rude).Report(s.ctx, "again"))
		id := s.report("ann", tea, rude.ID) // the same report, over LeanCloud's REST API
		s.ok(eve.Conversation(tea).Edit(s.ctx, rude.ID, client.Text("kind")))
		s.says("[ann>eve(rude: insult)]", s.pendingReports())
		s.operate(http.MethodPost, "/v1/app/reports/"+id, map[string]string{"by": "mod", "verdict": "remove"}, nil)
		s.says("[] true", s.pendingReports(), ann.history(tea)[0].Recalled)
	})
}

func TestReportUser(t *testing.T) {
	play(t, func(s *stage) {
		ann, eve := s.user("ann"), s.user("eve")
		s.ok(eve.People().SetProfile(s.ctx, client.ProfileChange{Name: new("Admin")}))
		s.ok(ann.People().Report(s.ctx, "eve", "impostor"))
		s.ok(eve.People().SetProfile(s.ctx, client.ProfileChange{Name: new("Eve")}))
		s.ok(ann.People().Report(s.ctx, "eve", "while pending"))
		s.says("[ann>eve(user Admin: impostor)]", s.pendingReports())

		id := s.reports(s.nodes[0], "").Reports[0].ID
		s.operate(http.MethodPost, "/v1/app/reports/"+id, map[string]string{"by": "mod", "verdict": "remove"}, nil)
		s.ok(ann.People().Report(s.ctx, "eve", "impostor")) // a late retry
		s.says("[]", s.pendingReports())
		s.ok(ann.People().Report(s.ctx, "eve", "spam"))
		s.ok(eve.People().Report(s.ctx, "cal", "by eve"))
		s.ok(ann.People().Report(s.ctx, "cal", "stays"))
		s.says("[ann>cal(user : stays) ann>eve(user Eve: spam) eve>cal(user : by eve)]", s.pendingReports())

		s.shut(eve.Client)
		s.operate(http.MethodPost, "/v1/app/erase", state.Erasure{User: "eve"}, nil)
		s.says("[ann>cal(user : stays)] 0", s.pendingReports(), s.reports(s.nodes[0], "?decided=true").Count)
	})
}
