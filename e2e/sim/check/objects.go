package check

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/e2e/sim/history"
)

// objects checks A15. Each save appends a unique mark to a list in the object. The list therefore shows which saves
// were applied and in what order, and that determines the object's other fields.
func objects(x *index) {
	all := objectsOf(x)
	for _, o := range all {
		o.findLongest()
		o.checkSaveOrder(x)
		o.checkDurable(x)
		o.checkStaysDeleted(x)
	}
	unique(x, all)
	namesReleased(x, all)
	numberedOnce(x, all)
}

// object holds the saves and observations of one object.
type object struct {
	class, id    string
	saves        map[string]*save // by mark
	observations []observation
	deleted      time.Duration // start of the first delete attempt, or forever
	longest      observation   // the observation with the most marks; its object is nil if the object was never seen
}

// save is one save and all of its attempts.
type save struct {
	what    *history.Objects
	events  []int
	refused bool // every attempt was definitely refused
}

// observation is the state of an object at some moment during an event.
type observation struct {
	event     int
	at, until time.Duration
	object    *history.Object // nil if the object did not exist
}

func (s *observation) marks() int { return len(s.object.Marks) }

// objectsOf groups the events by object. It returns the objects in order of first appearance.
func objectsOf(x *index) []*object {
	type key struct{ class, id string }
	known := map[key]*object{}
	var all []*object
	of := func(class, id string) *object {
		o := known[key{class, id}]
		if o == nil {
			o = &object{class: class, id: id, saves: map[string]*save{}, deleted: forever}
			known[key{class, id}], all = o, append(all, o)
		}
		return o
	}
	for i := range x.h.Events {
		e := &x.h.Events[i]
		if e.Objects == nil || e.Objects.Class == history.ClassFile {
			continue
		}
		if e.Outcome == history.Unknown && i >= x.final {
			x.report("A14", []int{i}, "%s has no answer to %s of %s %s though all faults are over (%s)", e.Client, e.Op, e.Objects.Class, e.Objects.ID, e.Error)
		}
		if e.Objects.ID != "" {
			of(e.Objects.Class, e.Objects.ID).add(i, e)
			continue
		}
		for j := range e.Objects.Found {
			of(e.Objects.Class, e.Objects.Found[j].ID)
		}
		for _, o := range all {
			if o.class == e.Objects.Class && e.Outcome == history.OK {
				o.observe(i, e)
			}
		}
	}
	return all
}

// add records a call that targets only this object.
func (o *object) add(i int, e *history.Event) {
	if e.Op == history.OpDelete {
		o.deleted = min(o.deleted, e.At)
	}
	if e.Op == history.OpSave {
		s := o.saves[e.Objects.Mark]
		if s == nil {
			s = &save{what: e.Objects, refused: true}
			o.saves[e.Objects.Mark] = s
		}
		s.events = append(s.events, i)
		// "Missing" is not a definite refusal: the object may have existed for an earlier copy of the request.
		s.refused = s.refused && e.Outcome == history.Refused && e.Error != history.ErrorMissing
	}
	if e.Outcome == history.OK || e.Error == history.ErrorMissing {
		o.observe(i, e)
	}
}

func (o *object) observe(i int, e *history.Event) {
	s := observation{event: i, at: e.At, until: e.Until}
	for j := range e.Objects.Found {
		if e.Objects.Found[j].ID == o.id {
			s.object = &e.Objects.Found[j]
		}
	}
	o.observations = append(o.observations, s)
}

func (o *object) findLongest() {
	for i := range o.observations {
		if s := o.observations[i]; s.object != nil && (o.longest.object == nil || s.marks() > o.longest.marks()) {
			o.longest = s
		}
	}
}

// checkSaveOrder checks that all readers see the same sequence of saves. Each save must be applied atomically, at most
// once, and only if its precondition held.
func (o *object) checkSaveOrder(x *index) {
	if o.longest.object == nil {
		return
	}
	name, names := "", []string{""}
	for i, mark := range o.longest.object.Marks {
		s := o.saves[mark]
		switch {
		case s == nil:
			x.report("A15", []int{o.longest.event}, "%s %s has the mark %q, which nobody has saved there", o.class, o.id, mark)
			return
		case slices.Index(o.longest.object.Marks, mark) < i:
			x.report("A15", slices.Concat(s.events, []int{o.longest.event}), "%s %s has the mark %q twice", o.class, o.id, mark)
		case s.refused:
			x.report("A15", slices.Concat(s.events, []int{o.longest.event}), "%s %s has the mark %q, whose save was refused", o.class, o.id, mark)
		case s.what.If > 0 && s.what.If != i:
			x.report("A15", slices.Concat(s.events, []int{o.longest.event}), "%s %s has the mark %q behind %d others, and it was meant for %d", o.class, o.id, mark, i, s.what.If)
		}
		if s.what.Name != "" {
			name = s.what.Name
		}
		names = append(names, name)
	}
	for _, s := range o.observations {
		if s.object == nil {
			continue
		}
		n := s.marks()
		if !slices.Equal(s.object.Marks, o.longest.object.Marks[:n]) {
			x.report("A15", []int{s.event, o.longest.event}, "%s %s has the marks %v, and the marks %v", o.class, o.id, s.object.Marks, o.longest.object.Marks)
		} else if s.object.Count != n || s.object.Name != names[n] {
			x.report("A15", []int{s.event}, "%s %s is called %q and has counted %d saves, want %q and %d", o.class, o.id, s.object.Name, s.object.Count, names[n], n)
		}
	}
}

// checkDurable checks that an acknowledged or observed save is visible to all later reads.
func (o *object) checkDurable(x *index) {
	seen := slices.Clone(o.observations) // still in completion order, like the events
	slices.SortStableFunc(o.observations, func(a, b observation) int { return cmp.Compare(a.at, b.at) })
	next, most := 0, (*observation)(nil)
	for i := range o.observations {
		s := &o.observations[i]
		for ; next < len(seen) && seen[next].until < s.at; next++ {
			if one := &seen[next]; one.object != nil && (most == nil || one.marks() > most.marks()) {
				most = one
			}
		}
		switch {
		case most == nil:
		case s.object == nil && s.until < o.deleted:
			x.report("A15", []int{most.event, s.event}, "%s %s is lost: nobody has deleted it", o.class, o.id)
		case s.object != nil && s.marks() < most.marks():
			x.report("A15", []int{most.event, s.event}, "%s %s has %d marks, and had %d before", o.class, o.id, s.marks(), most.marks())
		}
		if e := &x.h.Events[s.event]; e.Op == history.OpSave && s.object != nil && !slices.Contains(s.object.Marks, e.Objects.Mark) {
			x.report("A15", []int{s.event}, "%s %s lacks the mark %q, whose save is acknowledged", o.class, o.id, e.Objects.Mark)
		}
	}
}

// checkStaysDeleted checks that a deleted object never reappears.
func (o *object) checkStaysDeleted(x *index) {
	there, gone := forever, (*observation)(nil) // when the object was first seen, and the first proof of its deletion
	for i := range o.observations {
		if s := &o.observations[i]; s.object != nil {
			there = min(there, s.until)
		}
	}
	for i := range o.observations {
		s := &o.observations[i]
		if s.object == nil && (there < s.at || x.h.Events[s.event].Op == history.OpDelete && x.h.Events[s.event].Outcome == history.OK) && (gone == nil || s.until < gone.until) {
			gone = s
		}
	}
	for _, s := range o.observations {
		if gone != nil && s.object != nil && s.at > gone.until {
			x.report("A15", []int{gone.event, s.event}, "%s %s is there again after it was deleted", o.class, o.id)
		}
	}
}

// namePeriod is a period during which an object kept one name.
type namePeriod struct {
	object       *object
	name         string
	observations []*observation
	from, to     time.Duration // the interval in which it certainly had the name; empty if from > to
}

// namesOf returns the periods during which the object was observed with each name.
func (o *object) namesOf() []*namePeriod {
	looks := make([]*observation, 0, len(o.observations))
	for i := range o.observations {
		if o.observations[i].object != nil {
			looks = append(looks, &o.observations[i])
		}
	}
	slices.SortStableFunc(looks, func(a, b *observation) int { return a.marks() - b.marks() })
	var all []*namePeriod
	marks := 0
	for _, s := range looks {
		last := (*namePeriod)(nil)
		if len(all) > 0 {
			last = all[len(all)-1]
		}
		if last == nil || last.name != s.object.Name || o.renamed(marks, s.marks()) {
			last = &namePeriod{object: o, name: s.object.Name, from: forever}
			all = append(all, last)
		}
		marks = s.marks()
		last.observations, last.from, last.to = append(last.observations, s), min(last.from, s.until), max(last.to, s.at)
	}
	return all
}

// renamed reports whether any of the saves marks[from:to] set the name. If so, the name may have changed and changed
// back between two observations.
func (o *object) renamed(from, to int) bool {
	marks := o.longest.object.Marks
	return slices.ContainsFunc(marks[min(from, len(marks)):min(to, len(marks))], func(mark string) bool {
		s := o.saves[mark]
		return s != nil && s.what.Name != ""
	})
}

// unique checks that two objects of a class never have the same name at the same time.
func unique(x *index, all []*object) {
	type key struct{ class, name string }
	had := map[key][]*namePeriod{}
	for _, o := range all {
		for _, n := range o.namesOf() {
			if n.name == "" {
				continue
			}
			k := key{o.class, n.name}
			for _, other := range had[k] {
				if other.object == n.object {
					continue
				}
				if events := n.collides(other); events != nil {
					x.report("A15", events, "%s %s and %s are both called %q at one moment", o.class, other.object.id, o.id, n.name)
				}
			}
			had[k] = append(had[k], n)
		}
	}
}

// numberedOnce checks that no auto-increment number is assigned twice, even after a deletion.
func numberedOnce(x *index, all []*object) {
	type key struct {
		class  string
		number int
	}
	owners := map[key]*object{}
	for _, o := range all {
		for _, s := range o.observations {
			if s.object == nil || s.object.Number == 0 {
				continue
			}
			k := key{o.class, s.object.Number}
			if other := owners[k]; other != nil && other != o {
				x.report("A15", []int{s.event}, "%s %s and %s both have the number %d", o.class, other.id, o.id, k.number)
			}
			owners[k] = o
		}
	}
}

// collides returns the events that prove that two periods overlap, or nil if they may not overlap.
func (n *namePeriod) collides(other *namePeriod) []int {
	if max(n.from, other.from) < min(n.to, other.to) {
		return []int{n.observations[0].event, other.observations[0].event}
	}
	for _, two := range [][2]*namePeriod{{n, other}, {other, n}} {
		for _, s := range two[0].observations {
			if two[1].from < s.at && s.until < two[1].to {
				return []int{s.event, two[1].observations[0].event}
			}
		}
	}
	return nil
}

// namesReleased checks the converse of unique: in the final phase, a name is refused only if an object has it.
func namesReleased(x *index, all []*object) {
	listed := map[string]bool{} // classes whose objects have all been read
	for i := x.final; i < len(x.h.Events); i++ {
		e := &x.h.Events[i]
		if e.Op == history.OpFind && e.Outcome == history.OK {
			listed[e.Objects.Class] = true
		}
		if e.Error != history.ErrorTaken || !listed[e.Objects.Class] {
			continue
		}
		has := slices.ContainsFunc(all, func(o *object) bool {
			last := o.last(i)
			return o.class == e.Objects.Class && last != nil && last.Name == e.Objects.Name
		})
		if !has {
			x.report("A15", []int{i}, "no %s is called %q, and the name is taken", e.Objects.Class, e.Objects.Name)
		}
	}
}

// last returns the object's last observed state before an event, or nil if it did not exist.
func (o *object) last(event int) *history.Object {
	last := observation{event: -1}
	for _, s := range o.observations {
		if s.event < event && s.event > last.event {
			last = s
		}
	}
	return last.object
}
