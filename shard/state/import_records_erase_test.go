package state

import (
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/importer/format"
	"github.com/quorate/quorate/wire"
)

func (s *recordScenario) owners(id wire.ConversationID) (owners string) {
	page, _ := s.shards[0].Members(worldApp, id, "", 10)
	for _, m := range page.Members {
		if m.Role > RoleMember {
			owners += fmt.Sprint(m.User, ":", recordRoles.name(m.Role), " ")
		}
	}
	return strings.TrimSpace(owners)
}

func TestImportedErasureLeavesTheSuccessorToTheImport(t *testing.T) {
	s := newRecordScenario(t)
	for _, id := range []wire.ConversationID{"tea", "used"} {
		s.imports(id, "aaaa", `conversation "preset":"managed","creator":"zoe","updated":@1`, `member "user":"ann"`, `member "user":"bob"`, `member "user":"zoe","role":"owner"`)
	}
	s.done("", &AddMembers{"used", []wire.UserID{"cat"}})
	s.erase(Erasure{User: "zoe", Imported: true})
	if remarks := s.imports("tea", "cc", `conversation "preset":"managed","name":"T","updated":@2`, `member "user":"bob","role":"owner"`); remarks != "||" {
		t.Errorf("the remarks are %s", remarks)
	}
	if c, _ := s.shards[0].Conversation(worldApp, "tea"); s.owners("tea") != "bob:owner" || c.Name != "T" || c.Creator != Erased || c.Updated != s.start+2000 {
		t.Errorf("%s lead %+v", s.owners("tea"), c)
	}
	if got := s.owners("used"); got != "ann:owner" {
		t.Errorf("a group that was changed here is led by %q", got)
	}
	s.imports("tea", "d", `conversation "deleted":true`)
}

func TestErasureIsNoLocalEdit(t *testing.T) {
	s := newRecordScenario(t)
	records := func(by, text string) []string {
		soon := s.stamp - s.stamp%dayMillis + 2*dayMillis
		return []string{
			fmt.Sprintf(`conversation "name":%q,"creator":%q`, text, by), fmt.Sprintf(`ban "user":"eve","by":%q,"reason":%q`, by, text),
			fmt.Sprintf(`attribute "key":"k","by":%q,"value":%q`, by, text), fmt.Sprintf(`extension "message":"a","key":"k","by":%q,"value":%q`, by, text),
			fmt.Sprintf(`invite_link "secret":%q,"by":%q`, strings.Repeat("A", inviteSecretBytes), by),
			fmt.Sprintf(`invitation "user":"fay","by":%q,"expires":%d`, by, soon),
			fmt.Sprintf(`join_request "user":"gus","time":@1,"decided":@2,"by":%q,"reason":%q`, by, text),
			fmt.Sprintf(`scheduled "from":"ann","id":1,"due":%d,"body":"aGk=","mentions":[%q]`, soon, by),
		}
	}
	s.imports("tea", "aaa", records("zoe", "old")[0], said("a", "ann", 1, `"extensible":true`), `member "user":"ann"`)
	s.imports("tea", "taaaaaaa", records("zoe", "old")...)
	s.erase(Erasure{User: "zoe"})
	s.imports("tea", "ccaaaacc", records("ann", "new")...)
}

func TestOldRecordRestoresNoTextOfAnErasedCreator(t *testing.T) {
	s := newRecordScenario(t)
	s.imports("own", "aa", `conversation "name":"SECRET","creator":"zoe"`, `member "user":"zoe","role":"owner"`)
	s.erase(Erasure{User: "zoe", Imported: true})
	c := s.command("own", `conversation "name":"SECRET"`)
	c.Records[0].(*format.Conversation).Creator = Erased // as the loader sends it
	if letters, _ := s.describe(s.done("", c).Data); letters != "k" || s.holding("SECRET") != 0 {
		t.Errorf("the outcome is %s, and %d rows have the name", letters, s.holding("SECRET"))
	}
}
