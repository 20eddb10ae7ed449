package ask

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/columns"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/virtual"
)

// TestAllowance: a search stops at its allowance. A page of a scan and the app's count of a whole
// class do not read the class, so an allowance that is too small for that is enough for them.
func TestAllowance(t *testing.T) { virtual.Test(t, testAllowance) }

func testAllowance(t *testing.T) {
	const objects = 2000
	w := newWorld(t)
	manyObjects(t, "Many", objects, w.st)
	w.pair()
	x := columns.NewObjects(w.st.State, columns.NewRoom(1<<24))
	t.Cleanup(x.Close)
	execute := func(r Request, allowance int64) (a Answer, err error) {
		r.Allowance = allowance
		question, _ := json.Marshal(&r)
		text, err := Execute(t.Context(), Source{State: w.st.State, Objects: x}, "app", "", question)
		if err == nil {
			err = json.Unmarshal(text, &a)
		}
		return a, err
	}
	search := func(q Objects, allowance int64) (Answer, error) {
		q.Class, q.All, q.By = "Many", true, document.Asker{App: true}
		return execute(Request{AppRequest: AppRequest{Objects: &q}}, allowance)
	}
	const little = objects * rowWork / 2
	if a, err := search(Objects{Sort: "-n", Limit: 1}, 0); err != nil || a.Objects.Objects[0].ID != fmt.Sprintf("%024x", objects-1) {
		t.Fatalf("without an allowance: %+v, %v", a.Objects, err)
	}
	if _, err := search(Objects{Where: json.RawMessage(`{"text":{"$regex":"nobody"}}`), Sort: "-n", Limit: 1}, little); !errors.Is(err, budget.ErrWork) {
		t.Errorf("reading the class: %v", err)
	}
	for _, limit := range []int{0, 10} {
		a, err := search(Objects{Sort: "createdAt", Count: true, Limit: limit}, little)
		if err != nil || a.Objects.Count != objects || len(a.Objects.Objects) != limit || a.Work == 0 {
			t.Errorf("counting the class with a page of %d: %+v, %v", limit, a.Objects, err)
		}
	}
	a, err := search(Objects{Sort: "objectId", After: fmt.Sprintf("%024x", 700), Where: json.RawMessage(`{"n":{"$ne":702}}`), Limit: 2}, little)
	if err != nil || len(a.Objects.Objects) != 2 || string(a.Objects.Objects[0].Columns["n"]) != "701" || string(a.Objects.Objects[1].Columns["n"]) != "703" {
		t.Errorf("a page of a scan: %+v, %v", a.Objects, err)
	}
	if _, err := execute(Request{Find: &Find{All: true, Limit: 1}}, lookupWork); !errors.Is(err, budget.ErrWork) {
		t.Errorf("a search of conversations: %v", err)
	}
}
