package tasks

import "testing"

func TestOrder(t *testing.T) {
	var o Order[string]
	none, leaveFirst := o.Enter("a")
	first, leaveSecond := o.Enter("a")
	other, leaveOther := o.Enter("b")
	if none != nil || other != nil || first == nil || o.Idle() {
		t.Fatalf("the tasks wait for %v, %v and %v, but only the second should", none, first, other)
	}
	select {
	case <-first:
		t.Error("the second task need not wait for the first")
	default:
	}
	leaveFirst()
	<-first
	if leaveOther(); !o.Has("a") || o.Has("b") {
		t.Error("only the second task should be left")
	}
	if leaveSecond(); !o.Idle() || len(o.last) != 0 {
		t.Errorf("%d keys are kept", len(o.last))
	}
}
